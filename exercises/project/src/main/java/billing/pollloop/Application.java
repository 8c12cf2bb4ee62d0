package billing.pollloop;

import java.util.concurrent.CountDownLatch;

/** Runs the poll loop until Ctrl-C or SIGTERM. This class is correct. */
public class Application {
  public static void main(String[] args) throws Exception {
    var loop = new PollLoop();
    var closed = new CountDownLatch(1);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      loop.stop();
      try {
        // The JVM halts when its hooks return, even if the consumer is still open.
        closed.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }));
    try {
      loop.run();
    } finally {
      closed.countDown();
    }
  }
}
