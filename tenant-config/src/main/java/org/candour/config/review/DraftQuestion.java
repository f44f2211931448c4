package org.candour.config.review;

import java.util.List;

/**
 * A question for the author of a draft.
 *
 * @param id identifies it while the draft stays the same
 * @param prompt the question, with what prompted it
 * @param details further lines that explain it
 * @param at the document path at which the policy can be changed instead; empty if there is none
 * @param choices the possible answers; empty if it only takes text
 * @param textLabel the label of its text field; empty if it has none
 * @param text the suggested text
 * @param required whether the draft cannot be sent until it is answered
 */
public record DraftQuestion(
    String id,
    Kind kind,
    String prompt,
    List<String> details,
    String at,
    List<Choice> choices,
    String textLabel,
    String text,
    boolean required) {

  public DraftQuestion {
    details = List.copyOf(details);
    choices = List.copyOf(choices);
  }

  /** What a question is about. */
  public enum Kind {
    NATIONAL_RULE,
    DROPPED_STEP,
    WORDING,
    SHARED_RULE
  }

  /** One possible answer. */
  public record Choice(String id, String label) {}

  /** An author's answer. Either part can be empty. */
  public record Answer(String choice, String text) {}
}
