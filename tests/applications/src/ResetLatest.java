import java.util.Map;

/** With {@code auto.offset.reset=latest}, a restart before the first commit skips to the end of each partition. */
public class ResetLatest {
    public static void main(String[] args) throws Exception {
        Billing.run(Map.of("auto.offset.reset", Billing.FIXED ? "earliest" : "latest"), Map.of());
    }
}
