package billing;

/** The address of the brokers, which `ottla test` passes in the environment. */
public final class Cluster {
  public static final String BOOTSTRAP_SERVERS =
      System.getenv().getOrDefault("BOOTSTRAP_SERVERS", "localhost:9092");

  private Cluster() {}
}
