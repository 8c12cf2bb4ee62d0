import java.util.Map;

/** With {@code acks=1}, the leader acknowledges invoices that no follower has. */
public class AcksOne {
    public static void main(String[] args) throws Exception {
        Billing.run(Map.of(), Map.of("acks", Billing.FIXED ? "all" : "1"));
    }
}
