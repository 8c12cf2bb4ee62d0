import com.fasterxml.jackson.databind.JsonNode;

/** Stands in for the lab's search index. Each call is one line of search.jsonl in the working directory. */
public final class Search {
  private static final JsonLines FILE = new JsonLines("search.jsonl");

  private Search() {}

  /** Adds a document to the index "posts", or replaces the one with that id. */
  public static String index(JsonNode document, String id) {
    FILE.append(JsonLines.object().put("index", "posts").put("id", id).set("document", document));
    return id;
  }
}
