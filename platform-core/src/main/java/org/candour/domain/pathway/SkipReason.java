package org.candour.domain.pathway;

import java.util.List;
import java.util.Optional;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;

/**
 * The question that a decision asks about a step that is needed until it and has not been done: why
 * was it not needed? The reason is stored among the decision's answers, so it can be corrected and
 * erased like the others.
 */
public record SkipReason(Step step) {
  private static final String PREFIX = "why-not-needed-";

  /** Returns one for each step that is needed until a decision. */
  public static List<SkipReason> of(ReviewType type, String decision) {
    return type.steps().stream()
        .filter(step -> step.guard().neededUntil().equals(Optional.of(decision)))
        .map(SkipReason::new)
        .toList();
  }

  /** Returns those of all of a review's decisions. */
  public static List<SkipReason> of(ReviewType type) {
    return type.steps().stream()
        .filter(step -> step.guard().neededUntil().isPresent())
        .map(SkipReason::new)
        .toList();
  }

  /** Returns the answer key for a step's reason. */
  public static String keyOf(String step) {
    return PREFIX + step;
  }

  /** Returns the id of the step whose reason is stored under a key; empty for any other key. */
  public static Optional<String> stepOf(String key) {
    return key.startsWith(PREFIX) ? Optional.of(key.substring(PREFIX.length())) : Optional.empty();
  }

  public String key() {
    return keyOf(step.id());
  }

  /** Names the work. For returns that is the request, because no agency was asked. */
  public String work() {
    return step.owner() instanceof Owner.ByAgency ? "Request agency returns" : step.taskName();
  }

  /** Returns what a paper prints beside the reason, in place of the question. */
  public String label() {
    return "Not needed: " + work();
  }

  public Field field() {
    return Field.ofPersonal(key(), "Why was “" + work() + "” not needed?", FieldKind.NARRATIVE);
  }
}
