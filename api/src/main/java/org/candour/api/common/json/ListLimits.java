package org.candour.api.common.json;

import java.util.Map;

/**
 * The most items that each list in a request can have. {@link JsonRequest} enforces them, and the
 * OpenAPI specification states them. A service may allow fewer.
 */
public final class ListLimits {
  /** For a list of strings. */
  public static final int STRINGS = 100;

  /** For the members of an object whose names the client chooses, such as its answers. */
  static final int MEMBERS = 10_000;

  /** For a list of objects, each of which may become an entry in a journal. */
  private static final int OBJECTS = 200;

  /** The lists of objects that can properly be longer, by the name of their field. */
  private static final Map<String, Integer> LONGER =
      Map.of(
          "answers", 1_000,
          "files", 1_000,
          "questions", 1_000,
          "records", 1_000,
          "sheets", 1_000,
          "steps", 1_000,
          "disclose", 10_000,
          "include", 10_000,
          "values", 10_000);

  private ListLimits() {}

  public static int ofObjects(String field) {
    return LONGER.getOrDefault(field, OBJECTS);
  }
}
