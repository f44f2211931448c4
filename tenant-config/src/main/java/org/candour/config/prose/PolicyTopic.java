package org.candour.config.prose;

import java.util.List;
import java.util.stream.Stream;

/**
 * A chapter, subchapter or glossary of a policy.
 *
 * @param path the part of the document that it describes; empty for a glossary
 * @param parentId the id of the topic that lists it; empty at the top level
 */
public record PolicyTopic(
    String id,
    String title,
    String path,
    String parentId,
    List<PolicyClause> clauses,
    List<Glossary.Term> terms) {

  /** Divides a policy into topics, in reading order. */
  public static List<PolicyTopic> of(PlainPolicy policy) {
    return Stream.concat(
            policy.chapters().stream().flatMap(chapter -> of(chapter, "")),
            policy.glossaries().stream()
                .map(
                    glossary ->
                        new PolicyTopic(
                            glossary.id(), glossary.title(), "", "", List.of(), glossary.terms())))
        .toList();
  }

  private static Stream<PolicyTopic> of(PolicyChapter chapter, String parentId) {
    return Stream.concat(
        Stream.of(
            new PolicyTopic(
                chapter.id(),
                chapter.shortTitle(),
                chapter.at(),
                parentId,
                chapter.clauses(),
                List.of())),
        chapter.chapters().stream().flatMap(child -> of(child, chapter.id())));
  }
}
