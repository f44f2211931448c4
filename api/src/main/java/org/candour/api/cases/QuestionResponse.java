package org.candour.api.cases;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.api.common.problem.RuleResponse;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.GroupSubfield;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;

/**
 * A question asked as part of an act.
 *
 * @param rule the rule that makes an answer mandatory; absent if it is optional
 * @param onlyFor the options it applies to; empty means all
 * @param none the label of an explicit “none” answer; absent if that is not allowed
 * @param open whether a bare yes or no is rejected
 * @param parts the questions asked for each entry of a group
 * @param personal whether the answer is stored separately so that it can be erased
 */
public record QuestionResponse(
    String id,
    String label,
    Optional<String> hint,
    FieldKind kind,
    List<Option> options,
    Optional<String> none,
    boolean open,
    List<PartResponse> parts,
    boolean personal,
    Set<String> onlyFor,
    Optional<RuleResponse> rule) {

  /**
   * A question asked for each entry of a group.
   *
   * @param needed whether every entry must answer it, if only with “not known”
   */
  public record PartResponse(
      String id,
      String label,
      Optional<String> hint,
      FieldKind kind,
      List<Option> options,
      Optional<String> none,
      boolean open,
      boolean needed) {
    static PartResponse of(GroupSubfield part) {
      Field field = part.field();
      return new PartResponse(
          field.id(),
          field.label(),
          field.hint(),
          field.kind(),
          field.options(),
          field.none(),
          field.open(),
          part.needed());
    }
  }

  public static QuestionResponse of(PathwayQuestion question) {
    return of(question.field(), question.onlyFor(), question.rule().map(RuleResponse::of));
  }

  /** Describes the question for a case fact. */
  static QuestionResponse of(Field fact) {
    return of(fact, Set.of(), Optional.empty());
  }

  private static QuestionResponse of(
      Field field, Set<String> onlyFor, Optional<RuleResponse> rule) {
    return new QuestionResponse(
        field.id(),
        field.label(),
        field.hint(),
        field.kind(),
        field.options(),
        field.none(),
        field.open(),
        field.parts().stream().map(PartResponse::of).toList(),
        field.personal(),
        onlyFor,
        rule);
  }
}
