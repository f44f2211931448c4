package org.candour.config.prose;

import java.util.List;
import java.util.stream.Stream;

/**
 * A headed section of the plain-English policy.
 *
 * @param id a unique id, used in URLs
 * @param at the document path that it describes
 */
public record PolicyChapter(
    String id, String title, String at, List<PolicyClause> clauses, List<PolicyChapter> chapters) {
  static final String REVIEW = "Review: ";
  static final String STEP = "Step: ";
  static final String CASE_DUTY = "Case duty: ";

  public PolicyChapter {
    clauses = List.copyOf(clauses);
    chapters = List.copyOf(chapters);
  }

  /** Creates a chapter that only groups subchapters. */
  static PolicyChapter of(String id, String title, String at, List<PolicyChapter> chapters) {
    return new PolicyChapter(id, title, at, List.of(), chapters);
  }

  /** Returns the title without the word for its kind, for pages where the context gives that. */
  public String shortTitle() {
    return Stream.of(REVIEW, STEP, CASE_DUTY)
        .filter(title::startsWith)
        .findFirst()
        .map(kind -> title.substring(kind.length()))
        .orElse(title);
  }

  /** Returns the clauses of this chapter and its subchapters, in order. */
  public Stream<PolicyClause> allClauses() {
    return Stream.concat(clauses.stream(), chapters.stream().flatMap(PolicyChapter::allClauses));
  }
}
