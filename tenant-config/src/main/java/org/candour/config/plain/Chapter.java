package org.candour.config.plain;

import java.util.List;
import java.util.stream.Stream;

/**
 * A headed section of the plain-English policy.
 *
 * @param id a unique id, used in URLs
 * @param at the document path that it describes
 */
public record Chapter(
    String id, String title, String at, List<Clause> clauses, List<Chapter> chapters) {
  public Chapter {
    clauses = List.copyOf(clauses);
    chapters = List.copyOf(chapters);
  }

  /** Creates a chapter that only groups subchapters. */
  static Chapter of(String id, String title, String at, List<Chapter> chapters) {
    return new Chapter(id, title, at, List.of(), chapters);
  }

  /** Returns the clauses of this chapter and its subchapters, in order. */
  public Stream<Clause> all() {
    return Stream.concat(clauses.stream(), chapters.stream().flatMap(Chapter::all));
  }
}
