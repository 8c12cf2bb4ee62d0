package billing;

import java.math.BigDecimal;
import tools.jackson.databind.json.JsonMapper;

/** The value of a record in the topic "orders". */
public record Order(String id, String customer, BigDecimal amount) {
  public static Order fromJson(String json) {
    return JsonMapper.shared().readValue(json, Order.class);
  }
}
