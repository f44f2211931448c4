package org.candour.api.cases;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.api.problem.RuleBody;
import org.candour.form.Ask;
import org.candour.form.Field;
import org.candour.form.FieldKind;
import org.candour.form.Part;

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
public record AskBody(
    String id,
    String label,
    Optional<String> hint,
    FieldKind kind,
    List<OptionBody> options,
    Optional<String> none,
    boolean open,
    List<PartBody> parts,
    boolean personal,
    Set<String> onlyFor,
    Optional<RuleBody> rule) {

  /** An option in a coded list. */
  public record OptionBody(String id, String label) {}

  /**
   * A question asked for each entry of a group.
   *
   * @param needed whether every entry must answer it, if only with “not known”
   */
  public record PartBody(
      String id,
      String label,
      Optional<String> hint,
      FieldKind kind,
      List<OptionBody> options,
      Optional<String> none,
      boolean open,
      boolean needed) {
    static PartBody of(Part part) {
      Field field = part.field();
      return new PartBody(
          field.id(),
          field.label(),
          field.hint(),
          field.kind(),
          AskBody.options(field),
          field.none(),
          field.open(),
          part.needed());
    }
  }

  private static List<OptionBody> options(Field field) {
    return field.options().stream().map(o -> new OptionBody(o.id(), o.label())).toList();
  }

  public static AskBody of(Ask ask) {
    return of(ask.field(), ask.onlyFor(), ask.rule().map(RuleBody::of));
  }

  /** Describes the question for a case fact. */
  static AskBody of(Field fact) {
    return of(fact, Set.of(), Optional.empty());
  }

  private static AskBody of(Field field, Set<String> onlyFor, Optional<RuleBody> rule) {
    return new AskBody(
        field.id(),
        field.label(),
        field.hint(),
        field.kind(),
        options(field),
        field.none(),
        field.open(),
        field.parts().stream().map(PartBody::of).toList(),
        field.personal(),
        onlyFor,
        rule);
  }
}
