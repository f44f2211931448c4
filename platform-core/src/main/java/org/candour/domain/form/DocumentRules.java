package org.candour.domain.form;

import java.util.List;
import java.util.Optional;

/**
 * What a framework says about a question that takes a document.
 *
 * @param signsOff the step at which the document is attached, if this question signs off a version
 *     of it
 * @param template the headings of the template that the policy supplies; empty if there is none
 * @param linkedFrom the steps whose forms link to the document, and whose owners may read it
 * @param commentsFrom the bodies to which a draft may be sent for comment
 * @param checkedByAgencies whether a draft may also be sent to the involved agencies, to check its
 *     facts
 * @param covers the questions that it can answer instead; it is then required only if one of them
 *     is not answered on the form
 */
public record DocumentRules(
    Optional<String> signsOff,
    List<String> template,
    List<String> linkedFrom,
    List<String> commentsFrom,
    boolean checkedByAgencies,
    List<String> covers) {
  public static final DocumentRules NONE =
      new DocumentRules(Optional.empty(), List.of(), List.of(), List.of(), false, List.of());

  public DocumentRules {
    template = List.copyOf(template);
    linkedFrom = List.copyOf(linkedFrom);
    commentsFrom = List.copyOf(commentsFrom);
    covers = List.copyOf(covers);
  }

  /** Whether a draft may be sent to anyone for comment. */
  public boolean takesComments() {
    return checkedByAgencies || !commentsFrom.isEmpty();
  }
}
