package org.candour.domain.pathway;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.rule.Rule;

/**
 * What makes a type of matter the work of a scrutineer.
 *
 * @param report the duty that submitting the report completes; empty unless it is an audit
 * @param questions the policy's questions about each sampled case
 * @param diary whether it holds the scrutineers' diaries
 */
public record ScrutinyRules(
    Optional<String> report, List<PathwayQuestion> questions, boolean diary) {

  public static final ScrutinyRules NONE = new ScrutinyRules(Optional.empty(), List.of(), false);

  public static final String VERDICT_ID = "scrutiny-verdict";
  public static final String REASONS_ID = "scrutiny-reasons";
  public static final String POINT_ID = "scrutiny-point";

  /** The question that every worksheet starts with. */
  public static final Field VERDICT =
      new Field(
          VERDICT_ID,
          "Do you agree with the decision?",
          Optional.empty(),
          FieldKind.CHOICE,
          List.of(
              new Option("agree", "Agree"),
              new Option("partly", "Partly agree"),
              new Option("disagree", "Disagree")),
          false);

  /** The question that a worksheet must answer if its verdict is to disagree. */
  public static final Field REASONS =
      new Field(
          REASONS_ID,
          "If you disagree, what are your reasons?",
          Optional.of(
              "When you submit your report, those who made the decision are asked to answer these reasons."),
          FieldKind.NARRATIVE,
          List.of(),
          true);

  /** The question that every worksheet ends with. */
  public static final Field POINT =
      new Field(
          POINT_ID,
          "Point for your report",
          Optional.of(
              "This goes into your draft findings. Do not include anything that identifies a person."),
          FieldKind.NARRATIVE,
          List.of(),
          true);

  public ScrutinyRules {
    questions = List.copyOf(questions);
  }

  public static ScrutinyRules of(ReviewType type) {
    return type.matter().map(MatterType::scrutiny).orElse(NONE);
  }

  /** Returns the duty that submitting the report completes, if the type is an audit. */
  public static Optional<Step> reportStep(ReviewType type) {
    return of(type).report().flatMap(type::step);
  }

  /** Whether a post is a scrutineer's, or audits decisions as one. */
  public static boolean scrutinises(
      Owner.HolderOf holder, Collection<String> scrutinyPosts, List<ReviewType> matters) {
    return scrutinyPosts.contains(holder.post())
        || matters.stream()
            .flatMap(type -> reportStep(type).stream())
            .anyMatch(step -> step.owner().equals(holder));
  }

  /** Returns the whole worksheet of an audit. Those with a rule are needed to complete it. */
  public static List<PathwayQuestion> worksheet(ReviewType type) {
    return Stream.of(
            List.of(
                question(VERDICT, Optional.of(type.rule())), question(REASONS, Optional.empty())),
            of(type).questions(),
            List.of(question(POINT, Optional.empty())))
        .flatMap(List::stream)
        .toList();
  }

  /** Whether a worksheet's verdict is to disagree with the decision. */
  public static boolean disagrees(Map<String, Value> worksheet) {
    return Optional.ofNullable(worksheet.get(VERDICT_ID))
        .map(Value::open)
        .equals(Optional.of(new Value.Choice("disagree")));
  }

  private static PathwayQuestion question(Field field, Optional<Rule> rule) {
    return new PathwayQuestion(field, rule, Set.of(), Optional.empty(), Set.of());
  }

  /** Whether a matter is opened and kept through the scrutiny pages. */
  public boolean applies() {
    return diary || report.isPresent();
  }
}
