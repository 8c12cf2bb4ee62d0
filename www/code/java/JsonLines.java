import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A file in the working directory with one JSON object per line. */
record JsonLines(String name) {
  private static final ObjectMapper JSON = new ObjectMapper();

  static ObjectNode object() {
    return JSON.createObjectNode();
  }

  boolean contains(String field, String value) {
    if (Files.notExists(Path.of(name))) {
      return false;
    }
    try {
      for (var line : Files.readAllLines(Path.of(name))) {
        if (value.equals(JSON.readTree(line).path(field).textValue())) {
          return true;
        }
      }
      return false;
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }

  void append(JsonNode line) {
    try {
      Files.writeString(Path.of(name), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }
}
