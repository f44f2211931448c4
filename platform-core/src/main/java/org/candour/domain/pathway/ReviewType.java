package org.candour.domain.pathway;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.NhsNumber;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.rule.Rule;

/**
 * A type of review: its criteria, who may refer, and its steps.
 *
 * @param concept its meaning in shared terms
 * @param onlyWhen the cases it applies to
 * @param prohibits what is forbidden in it
 * @param blind for each step, the steps that its taker may not see until both are complete
 * @param otherwise text saying where a case goes if this type does not apply; empty if not set
 * @param until the last day for receiving referrals; empty if open-ended. Reviews already begun
 *     continue
 * @param mails step-specific email settings, by step
 * @param report the report that it sends to an outside body, if any
 * @param matter present if it is a matter, which is about no person and is not a case
 * @param measuredBy the steps whose deadline says whether it was on time; empty if not declared
 */
public record ReviewType(
    String id,
    String name,
    String concept,
    Rule rule,
    Optional<Criterion> onlyWhen,
    List<WeightedCriterion> tests,
    Referral referral,
    List<Step> steps,
    List<Prohibition> prohibits,
    Optional<LocalDate> until,
    Map<String, Set<String>> blind,
    Optional<String> otherwise,
    Map<String, StepMailSettings> mails,
    Optional<ReportTemplate> report,
    Optional<MatterType> matter,
    List<String> measuredBy) {
  public ReviewType {
    tests = List.copyOf(tests);
    steps = StepList.of(steps);
    prohibits = List.copyOf(prohibits);
    blind = Map.copyOf(blind);
    mails = Map.copyOf(mails);
    measuredBy = List.copyOf(measuredBy);
  }

  /** The id of the case's own pathway, which is not a review. */
  public static final String OF_CASE = "";

  /** The concept of a type that another area leads. */
  public static final String LED_ELSEWHERE = "review led by another area";

  /**
   * Creates the pathway for the duties of the case itself, whichever review follows. It has no
   * criteria and begins with the first referral.
   *
   * @param duties at least one
   */
  public static ReviewType ofCase(List<Step> duties) {
    return ofCase(duties, Map.of());
  }

  /** Creates the case's own pathway with step-specific email settings. */
  public static ReviewType ofCase(List<Step> duties, Map<String, StepMailSettings> mails) {
    Rule rule = duties.get(0).rule();
    return new ReviewType(
        OF_CASE,
        "The case as a whole",
        "case",
        rule,
        Optional.empty(),
        List.of(),
        new Referral(rule, List.of(), Set.of(), List.of(), Optional.empty(), List.of()),
        duties,
        List.of(),
        Optional.empty(),
        Map.of(),
        Optional.empty(),
        mails,
        Optional.empty(),
        Optional.empty(),
        List.of());
  }

  /** Returns whether a decision goes on its body's next agenda as soon as it is open. */
  public boolean goesOnNextAgenda(String step) {
    return matter.filter(type -> type.nextAgenda().contains(step)).isPresent();
  }

  /** Returns the rules of the audit, if it is one. */
  public Optional<AuditRules> audit() {
    return matter.flatMap(MatterType::audit);
  }

  /** Whether the facts show that it is not for this case. */
  public boolean excludes(Facts facts) {
    return onlyWhen.filter(cases -> cases.evaluate(facts).answer() == Answer.NO).isPresent();
  }

  public boolean isMatter() {
    return matter.isPresent();
  }

  /** Whether it checks or improves practice in general, as an audit or a course does. */
  public boolean isAssurance() {
    return concept.equals("audit") || concept.equals("training evaluation");
  }

  /** Whether this partnership only contributes to it, so that the other area counts the review. */
  public boolean isLedElsewhere() {
    return concept.equals(LED_ELSEWHERE);
  }

  /** Whether it settles a difference between partners, and so reviews no one's care. */
  public boolean isEscalation() {
    return concept.equals("escalation");
  }

  /**
   * Whether a duty is only ever a link, and never a task: a group's meeting or a matter's entry
   * that can be recorded at any time, has no date and holds nothing up.
   */
  public boolean isAtWill(Step step) {
    return (step.isRepeatableMeeting() || (isMatter() && step.items().anyNumberOfTimes()))
        && step.limits().isEmpty()
        && steps().stream()
            .flatMap(later -> later.guard().prerequisites())
            .noneMatch(after -> after.step().equals(step.id()));
  }

  public boolean isDeathNotice() {
    return concept.equals("notice of a death");
  }

  public boolean isOfCase() {
    return id.equals(OF_CASE);
  }

  /** Whether the board is told of its exceptions. Matters and other areas' reviews have none. */
  public boolean hasExceptions() {
    return !isMatter() && !concept.equals(LED_ELSEWHERE);
  }

  /**
   * Returns whether the step asks each agency for a return: what it knows about the case. A task
   * that only follows up a decision, such as briefing staff, does not.
   */
  public boolean asksForReturn(Step step) {
    return step.owner() instanceof Owner.ByAgency
        && (isRequested(step)
            || precedesAnotherStage(step)
            || (!hasStages()
                && step.questions().stream().anyMatch(question -> question.rule().isPresent()))
            || step.questions().stream().anyMatch(ask -> ask.field().kind() == FieldKind.CHRONOLOGY)
            || !followsDecisionOfBody(step));
  }

  /**
   * Returns whether a return is further work, such as a management review, and not the first that
   * an agency hears of the case: it follows another return or a body's decision.
   */
  public boolean isFurtherReturn(Step step) {
    return followsDecisionOfBody(step)
        || steps.stream()
            .filter(other -> !other.id().equals(step.id()) && asksForReturn(other))
            .anyMatch(other -> precedes(other.id(), step.id()));
  }

  private boolean isRequested(Step step) {
    return step.guard().neededUntil().isPresent()
        || steps.stream()
            .anyMatch(
                other ->
                    other instanceof Step.Obligation duty
                        && duty.requests().equals(Optional.of(step.id())));
  }

  private boolean hasStages() {
    return steps.stream().anyMatch(step -> step.labels().stage().isPresent());
  }

  private boolean precedesAnotherStage(Step step) {
    int position = step.labels().stage().map(StepLabels.Stage::position).orElse(Integer.MAX_VALUE);
    return steps.stream()
        .flatMap(other -> other.labels().stage().stream())
        .anyMatch(stage -> stage.position() > position);
  }

  private boolean followsDecisionOfBody(Step step) {
    return steps.stream()
        .filter(other -> other instanceof Step.Decision && other.owner() instanceof Owner.OfBody)
        .anyMatch(decision -> precedes(decision.id(), step.id()));
  }

  /** Returns the step and all its direct and indirect successors. */
  public Set<String> from(String step) {
    return StepList.of(steps).from(step);
  }

  /**
   * Returns a value that depends on nothing but the steps, computing it on first use.
   *
   * @param kind identifies the value
   */
  public <T> T derivedFromSteps(Class<T> kind, Supplier<T> derivation) {
    return StepList.of(steps).derived(kind, derivation);
  }

  /**
   * Whether a step comes before another, counting a return as before the decision that it is for.
   */
  public boolean leadsUpTo(String earlier, String later) {
    return precedes(earlier, later)
        || steps.stream()
            .filter(step -> step.owner() instanceof Owner.ByAgency && precedes(earlier, step.id()))
            .flatMap(step -> step.guard().neededUntil().stream())
            .anyMatch(decision -> from(decision).contains(later));
  }

  /** Whether one step comes before another, directly or through further steps. */
  public boolean precedes(String earlier, String later) {
    return !earlier.equals(later) && from(earlier).contains(later);
  }

  /** Returns the steps that must be done a minimum time before this one. */
  public List<Step> aheadOf(String step) {
    return StepList.of(steps).aheadOf(step);
  }

  /**
   * Returns the deadlines implied by later steps' "not before" limits, each counted back from the
   * later step's planned date.
   */
  public List<TimeLimit> impliedLimits(String step) {
    return StepList.of(steps).impliedLimits(step);
  }

  /** Returns whether any time limit is counted from this step's planned date. */
  public boolean countsFromPlanOf(String step) {
    return StepList.of(steps).countsFromPlanOf(step);
  }

  /** Returns the fields of the referral and of all steps. */
  public Stream<Field> questions() {
    return Stream.of(
            referral.questions().stream(),
            steps.stream().flatMap(step -> step.questions().stream()),
            ScrutinyRules.of(this).questions().stream())
        .flatMap(questions -> questions)
        .map(PathwayQuestion::field);
  }

  /** Returns the step that appoints the review's own reviewer, if it has one. */
  public Optional<Step.Obligation> appointingStep() {
    return StepList.of(steps).appointingStep();
  }

  /** Returns a step's email settings, or the defaults. */
  public StepMailSettings mails(String step) {
    return mails.getOrDefault(step, StepMailSettings.defaults());
  }

  public Optional<Step> step(String step) {
    return StepList.of(steps).byId(step);
  }

  /** Returns the index of a step in {@link #steps}, or -1 if there is no such step. */
  public int positionOf(String step) {
    return StepList.of(steps).positionOf(step);
  }

  /** Returns the steps by id, in framework order. */
  public Map<String, Step> byId() {
    return StepList.of(steps).byId();
  }

  /**
   * The referral rules of a review type.
   *
   * @param by who may refer; empty means the staff of any agency in the partnership
   * @param facts the case facts on the referral form
   * @param questions the questions about the referral itself
   */
  public record Referral(
      Rule rule,
      List<Owner> by,
      Set<String> facts,
      List<PathwayQuestion> questions,
      Optional<Rule> reasonRule,
      List<ReferralWarning> warnings) {
    public Referral {
      by = List.copyOf(by);
      questions = List.copyOf(questions);
      warnings = List.copyOf(warnings);
    }

    public List<ReferralWarning> warningsFor(Facts known) {
      return warnings.stream().filter(warning -> warning.appliesTo(known)).toList();
    }

    /** Returns all that a referrer is warned of, none of which stops the referral. */
    public List<String> adviceFor(Facts known) {
      return Stream.concat(
              warningsFor(known).stream().map(ReferralWarning::advice),
              NhsNumber.warnings(known).stream())
          .toList();
    }

    /** Returns the questions that the referral form may ask. */
    public List<PathwayQuestion> askedQuestions() {
      return questions.stream().filter(PathwayQuestion::isAsked).toList();
    }
  }

  /** Returns the duties that are completed by sending the request for a step's returns. */
  public List<Step> requestsFor(String returns) {
    return steps.stream()
        .filter(
            step ->
                step instanceof Step.Obligation duty
                    && duty.requests().equals(Optional.of(returns)))
        .toList();
  }
}
