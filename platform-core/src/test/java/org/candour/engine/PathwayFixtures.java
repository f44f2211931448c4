package org.candour.engine;

import static org.candour.engine.RuleFixtures.may;
import static org.candour.engine.RuleFixtures.must;
import static org.candour.engine.RuleFixtures.mustBe;
import static org.candour.engine.RuleFixtures.rule;
import static org.candour.engine.RuleFixtures.yes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.form.Replacement;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.Guards;
import org.candour.domain.pathway.OutcomeEffect;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.ReviewTypeFixture;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard;
import org.candour.domain.pathway.StepGuard.After;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.pathway.WeightedCriterion;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Rule;
import org.candour.domain.time.CountingConvention;
import org.candour.domain.time.Days;
import org.candour.domain.time.Hours;
import org.candour.domain.time.Limit;
import org.candour.domain.time.MinimumGap;
import org.candour.domain.time.Months;
import org.candour.domain.time.WorkingDays;

/** Test fixture: the two review types of the fictional partnership. */
public final class PathwayFixtures {
  public static final DeadlineAnchor REFERRAL =
      new DeadlineAnchor.Referral("the referral was received");
  static final DeadlineAnchor AWARE =
      new DeadlineAnchor.FactDate("aware", "the council became aware");

  static final Owner MANAGER = new Owner.HolderOf("manager", "the Business Manager");
  public static final Owner DIRECTOR = new Owner.HolderOf("director", "the Director");
  static final Owner PANEL = new Owner.OfBody("panel", "the Review Panel");

  static final Field REASONS = RuleFixtures.field("reasons", "Reasons", FieldKind.NARRATIVE);
  static final Field SUMMARY = RuleFixtures.field("summary", "What happened", FieldKind.NARRATIVE);
  static final Field CHECKED =
      RuleFixtures.field("checked", "Every agency was asked", FieldKind.YES_NO);
  static final Field NOTE = RuleFixtures.field("note", "Note", FieldKind.NARRATIVE);

  private PathwayFixtures() {}

  public static ReviewType rapidReview(int days) {
    return ReviewTypeFixture.of(
        "rapid",
        "Rapid review",
        "rapid-review",
        rule("NS-E-01", "A rapid review is for a child."),
        Optional.of(yes("child", "the person is a child")),
        tests(),
        referral(),
        List.of(
            notice(),
            request(),
            returns(days, may(NOTE)),
            police(),
            DecisionFixtures.whatNext(),
            DecisionFixtures.scrutiny(),
            DecisionFixtures.national(),
            family(),
            commission(),
            publish(),
            DecisionFixtures.method(),
            records()));
  }

  /** The rapid review, with returns that ask for a note, intelligence and a chronology. */
  public static ReviewType withRestrictableReturns() {
    return withChronologyColumns(Map.of(Chronology.KEY_EVENT, "Key event"));
  }

  /** The rapid review, with a decision that the director makes or defers. */
  public static ReviewType withDeferral() {
    DecisionOption defer =
        RecordCopy.with(
            DecisionFixtures.option("defer"),
            "effect",
            RecordCopy.with(OutcomeEffect.none(), "reopens", Set.of("scope")));
    return adding(
        RecordCopy.with(
            DecisionFixtures.decision(
                "scope", "Scope", rule("NS-I-09", "The director sets the scope."), DIRECTOR),
            "options",
            List.of(DecisionFixtures.option("agreed"), defer)));
  }

  /** The rapid review, with returns whose chronology has these columns after the date and event. */
  public static ReviewType withChronologyColumns(Map<String, String> columns) {

    Step returns =
        returns(
            10,
            may(NOTE),
            may(RuleFixtures.personal("intelligence", "Intelligence", FieldKind.NARRATIVE)),
            may(Chronology.field("events", "Events", Optional.empty(), Optional.empty(), columns)));
    return changing("returns", plain -> returns);
  }

  /** The same, with a duty that leaves the referral's question to the report. */
  public static ReviewType withQuestionInReport() {
    ReviewType plain = withRestrictableReturns();
    List<Step> steps = new ArrayList<>(plain.steps());
    steps.add(
        duty("account", "Agree an account", "NS-K-20", MANAGER, Guards.none())
            .asking(
                must(SUMMARY, rule("NS-K-21", "The facts are recorded."))
                    .replacedBy(Replacement.REPORT))
            .step());
    return with(plain, steps);
  }

  /** A rapid review whose referral says who is safe, and whose report asks something else. */
  public static ReviewType withSafetyInReferral() {
    ReviewType plain = rapidReview(10);
    List<Step> steps = new ArrayList<>(plain.steps());
    steps.add(
        duty("act", "Agree any action", "NS-K-20", MANAGER, Guards.none())
            .asking(
                may(RuleFixtures.field("action", "What is needed?", FieldKind.NARRATIVE))
                    .replacedBy(Replacement.REPORT))
            .step());
    List<PathwayQuestion> safety = List.of(may(SUMMARY.meaning(Meaning.PRESENT_SAFETY)));
    return RecordCopy.with(
        with(plain, steps), "referral", RecordCopy.with(plain.referral(), "questions", safety));
  }

  /** A rapid review whose returns need a note and, if asked for, a manager's approval. */
  public static ReviewType withCompulsoryNote(boolean approval) {

    Step returns =
        returns(
            10,
            new PathwayQuestion(
                NOTE,
                Optional.of(rule("NS-L-09", "A return has a note.")),
                Set.of("return"),
                Optional.empty(),
                Set.of()),
            may(RuleFixtures.personal("intelligence", "Intelligence", FieldKind.NARRATIVE)));
    Step chosen = approval ? DutyBuilder.withManagerApproval(returns) : returns;
    return changing("returns", plain -> chosen);
  }

  /** A rapid review whose returns are management reviews. */
  public static ReviewType withDocumentReturns() {

    Step returns =
        returns(10, may(RuleFixtures.personal("imr", "Management review", FieldKind.DOCUMENT)));
    return changing("returns", plain -> returns);
  }

  /** The rapid review, with one of its steps changed. */
  static ReviewType changing(String id, UnaryOperator<Step> change) {
    ReviewType plain = rapidReview(10);
    return with(
        plain,
        plain.steps().stream()
            .map(step -> step.id().equals(id) ? change.apply(step) : step)
            .toList());
  }

  /** The rapid review, with these steps after its own. */
  static ReviewType adding(Step... more) {
    ReviewType plain = rapidReview(10);
    return with(plain, Stream.concat(plain.steps().stream(), Stream.of(more)).toList());
  }

  /** Copies the review type with different steps. */
  static ReviewType with(ReviewType type, List<Step> steps) {
    return RecordCopy.with(type, "steps", steps);
  }

  private static List<WeightedCriterion> tests() {
    Criterion any =
        new Criterion.Any(
            List.of(yes("died", "the child died"), yes("abuse", "abuse is known or suspected")));
    return List.of(
        new WeightedCriterion(
            rule("NS-E-02", "The child died, or abuse is known or suspected."),
            "Serious incident",
            WeightedCriterion.Strength.MUST_MEET,
            any));
  }

  private static ReviewType.Referral referral() {
    return new ReviewType.Referral(
        rule("NS-F-01", "Any agency may refer."),
        List.of(),
        Set.of("child", "died", "abuse", "aware"),
        List.of(must(SUMMARY, rule("NS-F-02", "A referral says what happened."))),
        Optional.empty(),
        List.of());
  }

  private static Step notice() {
    Limit five = new WorkingDays(5, CountingConvention.RECEIPT_IS_DAY_0);
    return duty("notice", "Notify the national panel", "NS-K-01", DIRECTOR, Guards.none())
        .by(within("NS-H-01", five, AWARE))
        .asking(mustBe(CHECKED, rule("NS-K-02", "Every agency is asked first."), "yes"))
        .step();
  }

  private static Step request() {
    return duty("request", "Ask the agencies", "NS-K-03", MANAGER, Guards.none())
        .by(within("NS-H-02", new Hours(24), REFERRAL))
        .requesting("returns")
        .step();
  }

  /** The rapid review, with more time for returns given only by the director. */
  static ReviewType extendedByDirector() {

    Step returns =
        returns(
            10,
            new TimeLimit.Extension(
                rule("NS-H-04", "The director may give more time."), List.of(DIRECTOR)));
    return changing("returns", plain -> returns);
  }

  private static Step returns(int days, PathwayQuestion... questions) {
    TimeLimit.Extension chair =
        new TimeLimit.Extension(
            rule("NS-H-04", "The panel's chair may give more time."),
            List.of(new Owner.ChairOf("panel", "the chair of the Review Panel")));
    return returns(days, chair, questions);
  }

  /** Day 1 is the day of receipt, as in a printed timetable. */
  private static Step returns(
      int days, TimeLimit.Extension extension, PathwayQuestion... questions) {
    Limit limit = new WorkingDays(days, CountingConvention.RECEIPT_IS_DAY_1);
    return duty(
            "returns",
            "Return what you hold",
            "NS-K-04",
            new Owner.EachInvolvedAgency("each agency involved"),
            after("request"))
        .by(extendable(within("NS-H-03", limit, REFERRAL), extension))
        .answering("return", "nothing-held", "not-involved")
        .asking(questions)
        .step();
  }

  private static Step police() {
    return duty(
            "log",
            "Send the incident log",
            "NS-K-05",
            new Owner.OfAgency("police", "Northshire Police"),
            Guards.none())
        .by(target("NS-H-05", new Days(3), REFERRAL))
        .step();
  }

  private static Step family() {
    StepGuard died = Guards.of(Optional.of(yes("died", "the child died")), List.of());
    return duty("family", "Tell the family", "NS-K-06", DIRECTOR, died)
        .by(within("NS-H-09", new Days(14), new DeadlineAnchor.FactDate("funeral", "the funeral")))
        .step();
  }

  private static Step commission() {
    StepGuard guard =
        Guards.of(
            Optional.empty(),
            List.of(new After("what-next", Set.of("review")), new After("national", Set.of())));
    TimeLimitShape byCase = new TimeLimitShape.SetByCase("The panel sets the day for each review.");
    TimeLimit.Extension panel =
        new TimeLimit.Extension(rule("NS-H-11", "The panel sets it."), List.of(PANEL));
    return duty("commission", "Commission the review", "NS-K-07", DIRECTOR, guard)
        .by(new TimeLimit(rule("NS-H-10", "The day is set."), byCase, false, Optional.of(panel)))
        .step();
  }

  private static Step publish() {
    DeadlineAnchor commissioned =
        new DeadlineAnchor.StepMet("commission", "the review was commissioned");
    return duty("publish", "Publish the report", "NS-K-08", DIRECTOR, after("commission"))
        .by(
            new TimeLimit(
                rule("NS-H-12", "Not sooner than 7 working days after commissioning."),
                new TimeLimitShape.NotBefore(new MinimumGap(elapsed(7)), commissioned),
                false,
                Optional.empty()),
            target("NS-H-13", new Months(6, false), commissioned))
        .step();
  }

  /** All health staff must keep the records; the rule only warns. */
  private static Step records() {
    Rule warns = rule("NS-K-09", "Health secures its records first.", Enforcement.WARN);
    Owner health = new Owner.AgencyTagged("health", "health");
    return new DutyBuilder("records", "Secure the records", warns, health, after("notice")).step();
  }

  static ReviewType forumReview() {
    Step decides =
        new Step.Decision(
            "forum-decides",
            "What the forum decides",
            rule("NS-I-09", "The forum decides."),
            Guards.none(),
            List.of(),
            new Owner.OfBody("forum", "the Learning Forum"),
            List.of(),
            List.of(DecisionFixtures.option("review"), DecisionFixtures.option("nothing")),
            Optional.empty(),
            true);
    return ReviewTypeFixture.of(
        "forum-review",
        "Forum review",
        "learning-review",
        rule("NS-E-09", "A forum review is for anybody."),
        Optional.empty(),
        List.of(),
        new ReviewType.Referral(
            rule("NS-F-09", "The Director refers."),
            List.of(DIRECTOR),
            Set.of(),
            List.of(),
            Optional.empty(),
            List.of()),
        List.of(decides));
  }

  static Limit elapsed(int days) {
    return new WorkingDays(days, CountingConvention.RECEIPT_IS_DAY_0);
  }

  static TimeLimit within(String id, Limit limit, DeadlineAnchor anchor) {
    return new TimeLimit(
        rule(id, "Within " + limit.displayText() + "."),
        new TimeLimitShape.Within(limit, anchor),
        false,
        Optional.empty());
  }

  private static TimeLimit target(String id, Limit limit, DeadlineAnchor anchor) {
    TimeLimit hard = within(id, limit, anchor);
    return new TimeLimit(hard.rule(), hard.shape(), true, Optional.empty());
  }

  private static TimeLimit extendable(TimeLimit limit, TimeLimit.Extension by) {
    return new TimeLimit(limit.rule(), limit.shape(), limit.target(), Optional.of(by));
  }

  static StepGuard after(String step) {
    return Guards.of(Optional.empty(), List.of(new After(step, Set.of())));
  }

  public static DutyBuilder duty(
      String id, String name, String rule, Owner owner, StepGuard guard) {
    return new DutyBuilder(id, name, rule(rule, name + "."), owner, guard);
  }
}
