package org.candour.domain.pathway;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.rule.Rule;

/**
 * A paper of a review: its sources, and who may see it when.
 *
 * @param review the review type it belongs to
 * @param drawnFrom the steps whose answers it compiles; {@code referral} means the referral
 * @param seenBy who may see it (any one match is enough); empty if not set
 * @param draftUntil the step whose completion ends its draft status; empty if it is never marked as
 *     a draft
 * @param merges the entries to merge into one sequence across respondents; if empty, each response
 *     is shown separately
 */
public record Paper(
    String id,
    String name,
    Rule rule,
    String review,
    List<String> drawnFrom,
    List<Access> seenBy,
    Optional<String> draftUntil,
    Optional<Merge> merges) {
  /** The pseudo step id of the referral. */
  public static final String REFERRAL = "referral";

  public Paper {
    drawnFrom = List.copyOf(drawnFrom);
    seenBy = List.copyOf(seenBy);
  }

  /**
   * Merges the entries of several responses into one sequence, as in a combined chronology.
   *
   * @param question the multi-entry question
   * @param by the part of each entry that holds its date
   */
  public record Merge(String question, String by) {}

  /** Whether it only puts the referral with other answers, as every pack does. */
  public boolean repeatsPack() {
    return drawnFrom.contains(REFERRAL) && draftUntil.isEmpty() && merges.isEmpty();
  }

  /** Returns the name of a source step as used in a sentence. */
  public static String sourceName(String step, ReviewType type) {
    return step.equals(REFERRAL)
        ? "the referral"
        : "“" + type.step(step).map(Step::name).orElse(step) + "”";
  }

  /**
   * Returns the field whose entries are merged, as defined by the first source step that asks it.
   */
  public Optional<Field> mergedField(ReviewType type) {
    return merges.flatMap(
        merge ->
            drawnFrom.stream()
                .flatMap(step -> questions(step, type).stream())
                .map(PathwayQuestion::field)
                .filter(field -> field.id().equals(merge.question()) && !field.parts().isEmpty())
                .findFirst());
  }

  /** Returns the questions of a source step. */
  public static List<PathwayQuestion> questions(String step, ReviewType type) {
    return step.equals(REFERRAL)
        ? type.referral().questions()
        : type.step(step).map(Step::questions).orElse(List.of());
  }

  /**
   * An audience of the paper.
   *
   * @param after the step that must be complete first
   * @param until the step that ends access
   * @param once the step that they or their agency must have completed themselves
   */
  public record Access(
      Owner owner, Optional<String> after, Optional<String> until, Optional<String> once) {
    /** Describes the audience and its period of access, for a list. */
    public String displayText(UnaryOperator<String> step) {
      return owner.displayText()
          + once.map(id -> ", once they have completed " + step.apply(id)).orElse("")
          + after.map(id -> ", after " + step.apply(id) + " is completed").orElse("")
          + until.map(id -> ", until " + step.apply(id) + " is completed").orElse("");
    }
  }
}
