package org.candour.web.meetings.decision;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.SubjectView;
import org.candour.application.cases.papers.AgencyEnquiries;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.EscalationPosition;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.Offer.Act;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.decisions.QuorumRules;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;
import org.candour.web.cases.EarlierDecision;
import org.candour.web.cases.PlanSummary;
import org.candour.web.cases.TestView;
import org.candour.web.cases.steps.OutstandingReturnsWarning;
import org.candour.web.cases.steps.ProposedDecision;
import org.candour.web.common.ReasonView;
import org.candour.web.common.form.AnswerLine;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormView;
import org.candour.web.common.form.OptionView;
import org.candour.web.reviews.documents.StepDocuments;

/** The decision on a meeting's open case: its part of the page, its checks and its commands. */
public record DecisionForm(
    MeetingView meeting,
    ItemStanding item,
    CaseView view,
    ReviewStatus review,
    Step.Decision step,
    Instant now) {

  /** The reasons of those who disagreed, whether or not the decision was made in spite of them. */
  private static final Control<String> DISSENT = Control.narrative("reason", "The reasons");

  public static Optional<DecisionForm> of(
      MeetingView meeting, ItemStanding item, CaseView view, Instant now) {
    Optional<ReviewStatus> review = view.assessment().review(item.review());
    return review
        .flatMap(status -> status.type().step(item.step()))
        .flatMap(DecisionForm::asDecision)
        .map(step -> new DecisionForm(meeting, item, view, review.orElseThrow(), step, now));
  }

  /** Whether the page could need the form. Otherwise the case is not opened, which is logged. */
  public static boolean mayBeShown(
      MeetingView meeting, ItemStanding item, Instant now, FormData data) {
    boolean doubted =
        !meeting.caseItems().outcomeWarnings().getOrDefault(item.item(), List.of()).isEmpty();
    return hasInput(data)
        || (meeting.canRecordAttendance()
            && !meeting.caller().closed()
            && !meeting.status().cancelled()
            && meeting.hasBegun(now)
            && (item.concluded().isEmpty() || (doubted && !item.isDeferred())));
  }

  /**
   * A concluded item has the form only while it can be decided again, or to keep what was typed.
   */
  public boolean isShown(FormData data) {
    return view.toDeclare().isEmpty()
        && (hasInput(data) || item.concluded().isEmpty() || offer().isPresent());
  }

  public static boolean hasInput(FormData data) {
    return !data.text("option").isEmpty()
        || !data.text(DISSENT.name()).isEmpty()
        || DecisionQuestions.hasInput(data)
        || BallotFields.hasInput(data);
  }

  /**
   * Returns the step as a decision. An endorsement of another party's decision is presented as one
   * too.
   */
  private static Optional<Step.Decision> asDecision(Step step) {
    if (step instanceof Step.Endorsement endorsement) {
      return Optional.of(
          new Step.Decision(
              endorsement.id(),
              endorsement.name(),
              endorsement.rule(),
              endorsement.guard(),
              endorsement.limits(),
              endorsement.owner(),
              endorsement.questions(),
              endorsement.options(),
              Optional.empty(),
              false));
    }
    return step instanceof Step.Decision decision ? Optional.of(decision) : Optional.empty();
  }

  private boolean isEndorsement() {
    return review.type().step(step.id()).filter(Step.Endorsement.class::isInstance).isPresent();
  }

  private Control<DecisionOption> option() {
    return Control.choice("option", step.options(), DecisionOption::id, "Select the outcome");
  }

  private DecisionQuestions questions() {
    return new DecisionQuestions(this);
  }

  public DecisionPage model(FormView form) {
    FormData data = hasInput(form.data()) ? form.data() : withProposal(form.data());
    BallotFields ballots = ballots(data);
    Stream<Rule> rules =
        Stream.concat(
            Stream.of(step.rule()),
            questions().all().stream().flatMap(question -> question.rule().stream()));
    return new DecisionPage(
        background(),
        readiness(form),
        options(data),
        questions().model(data, form.errors()),
        ballots.model(),
        ballots.agreement(escalationRule()),
        escalatesTo(),
        rules.map(ReasonView::of).distinct().toList());
  }

  /** A settlement starts from the proposal, except for what this meeting's own record answers. */
  private FormData withProposal(FormData data) {
    ProposedDecision proposal = ProposedDecision.of(view, review, step.id());
    return proposal.fill(
        data.with("option", proposal.option()),
        questions()
            .withOptional(
                questions().all().stream()
                    .filter(question -> question.prefill().isEmpty())
                    .toList()));
  }

  private DecisionPage.Background background() {
    return new DecisionPage.Background(
        settles(),
        review.type().step(step.id()).orElseThrow().labels().guidance(),
        OutstandingReturnsWarning.of(view, item.review()),
        AgencyEnquiries.of(view, review).stillOpen(),
        EarlierDecision.answeredBy(view, review, step.id()),
        PlanSummary.of(view, item.review(), step),
        view.familyViews(item.review()),
        StepDocuments.atMeeting(view, review, step.id()),
        criteria(),
        view.family().hasSeveralSubjects());
  }

  /**
   * Gives each subject's result, after their own answers to the questions that the form leaves out.
   */
  private List<AnswerLine> criteria() {
    List<SubjectView> subjects = SubjectView.all(view);
    Stream<AnswerLine> answers =
        step.questions().stream()
            .map(PathwayQuestion::field)
            .filter(fact -> view.assessment().facts().isAnsweredForEach(fact.id()))
            .map(fact -> new AnswerLine(fact.label(), SubjectView.answersTo(fact, subjects)));
    Stream<AnswerLine> results =
        review.tests().stream()
            .map(ReviewStatus.TestReport::test)
            .map(
                test ->
                    new AnswerLine(
                        test.name(),
                        SubjectView.forEach(
                            subjects,
                            own -> TestView.label(test.criterion().evaluate(own).answer()))));
    return Stream.concat(answers, results).toList();
  }

  /** What the engine would refuse today says nothing of a meeting whose day is over. */
  private DecisionPage.Readiness readiness(FormView form) {
    List<Reason> refused =
        meeting.isOver(now) ? List.of() : offer().map(Offer::refused).orElse(List.of());
    boolean breaksRule =
        form.errors().stream()
            .anyMatch(
                error ->
                    !error.reason().rule().isEmpty()
                        && !error.control().startsWith(FormAnswers.ANSWER));
    return new DecisionPage.Readiness(
        ReasonView.of(refused),
        form.asksWhy() || refused.stream().anyMatch(ReasonView::isOverridableByAnyUser),
        meeting.status().attended() && (breaksRule || !item.quorum().allows()),
        Sentence.and(absentPartners()));
  }

  /** Returns those whose absence from this decision would be reported to the board. */
  private List<String> absentPartners() {
    boolean reported =
        act() == Act.DECIDE && review.type().hasExceptions() && meeting.status().attended();
    return quorumRules()
        .filter(rules -> reported)
        .map(rules -> rules.absentPartners(item.sitting()))
        .orElse(List.of());
  }

  private Optional<QuorumRules> quorumRules() {
    return Optional.ofNullable(meeting.framework().bodies().get(meeting.status().body()))
        .map(rules -> new QuorumRules(rules.on(step.businessIn(view.assessment().facts()))));
  }

  /**
   * Returns who settles a disagreement in this case, or each who might if that is not yet known. If
   * this body already has the disagreement, returns who gets it next.
   */
  private String escalatesTo() {
    Facts facts = view.assessment().facts();
    Optional<EscalationPath.ReachedLevel> next =
        escalationLevel()
            .map(position -> position.next(facts))
            .orElseGet(
                () ->
                    step.escalationPath()
                        .map(view.framework().escalationPaths()::get)
                        .flatMap(path -> path.from(1, facts)));
    return next.map(reached -> reached.level().possibleOwners(facts))
        .map(owners -> Sentence.or(owners.stream().map(Owner::name).toList()))
        .orElse("");
  }

  /** Returns the escalation level of a disagreement that this body must settle or has settled. */
  private Optional<EscalationPosition> escalationLevel() {
    return review
        .step(step.id())
        .filter(step -> isThisBody(step.takenBy(view.assessment().facts())))
        .flatMap(StepStatus::escalationPosition);
  }

  private boolean isThisBody(Optional<Owner> owner) {
    return owner.orElse(null) instanceof Owner.OfBody ofBody
        && ofBody.body().equals(meeting.status().body());
  }

  /** Describes the disagreement that this decision settles; empty for an ordinary decision. */
  private String settles() {
    return escalationLevel().isEmpty()
        ? ""
        : step.owner().name()
            + " did not agree, so this was escalated to "
            + meeting.status().bodyName()
            + ". This decision settles the disagreement.";
  }

  private BallotFields ballots(FormData data) {
    Facts facts = view.assessment().facts();
    return new BallotFields(meeting, item, step.businessIn(facts), facts, data);
  }

  private Act act() {
    if (isEndorsement()) {
      return Act.ENDORSE;
    }
    return escalationLevel().isPresent() ? Act.SETTLE_DISAGREEMENT : Act.DECIDE;
  }

  private Optional<Offer> offer() {
    Act act = act();
    return review.offers().stream()
        .filter(offer -> offer.act() == act && offer.step().equals(step.id()))
        .findFirst();
  }

  private List<OptionView> options(FormData data) {
    List<Offer.Choice> unrestricted =
        step.options().stream()
            .map(
                option ->
                    new Offer.Choice(option.id(), option.label(), List.of(), Optional.empty()))
            .toList();
    return offer().map(Offer::options).orElse(unrestricted).stream()
        .map(choice -> OptionView.of(choice, data.text("option")))
        .toList();
  }

  public FormData withSuggestions(FormData data) {
    return questions().withSuggestions(data);
  }

  public List<FieldError> checkAnswers(FormData data) {
    List<FieldError> errors = new ArrayList<>();
    option().error(data).ifPresent(errors::add);
    errors.addAll(
        FormAnswers.allowingDepartures(questions().forOutcome(data.text("option")), data).errors());
    errors.addAll(ballots(data).validate());
    DISSENT.error(data).ifPresent(errors::add);
    CommandOptionFields.OVERRIDE_REASON.error(data).ifPresent(errors::add);
    return errors;
  }

  /**
   * Gives the engine's refusal for want of a quorum together with any mistakes in the answers, so
   * that no one corrects a form that cannot be accepted. A correct form goes to the engine itself.
   */
  public List<FieldError> checkQuorum(FormData data) {
    if (meeting.isOver(now) || checkAnswers(data).isEmpty()) {
      return List.of();
    }
    return quorumRules().stream()
        .map(rules -> rules.evaluate(item.sitting(), view.assessment().facts()))
        .filter(result -> !result.verdict().allows())
        .map(QuorumRules.QuorumResult::reason)
        .filter(
            reason -> reason.rule().filter(rule -> rule.level() == Enforcement.REFUSE).isPresent())
        .map(this::toFieldError)
        .toList();
  }

  public List<FieldError> checkDisagreement(FormData data) {
    List<FieldError> errors = new ArrayList<>();
    // Votes mean nothing without the proposal that they were on.
    if (BallotFields.hasInput(data) || !data.text("option").isEmpty()) {
      Control.choice(
              "option", step.options(), DecisionOption::id, "Select the outcome that was proposed")
          .error(data)
          .ifPresent(errors::add);
    }
    errors.addAll(questions().proposed(data).errors());
    errors.addAll(ballots(data).validate());
    DISSENT
        .required("Enter what members disagree about, and why")
        .error(data)
        .ifPresent(errors::add);
    CommandOptionFields.OVERRIDE_REASON.error(data).ifPresent(errors::add);
    return errors;
  }

  /**
   * Checks the declarations, the chair and the votes, naming the people concerned. Once the day is
   * over, a missing declaration is flagged instead.
   */
  public List<FieldError> checkSitting(FormData data) {
    BallotFields ballots = ballots(data);
    List<FieldError> errors = new ArrayList<>();
    if (!meeting.isOver(now)) {
      ballots
          .obstacles(view.reference())
          .forEach(
              reason ->
                  errors.add(
                      FieldError.of(
                          reason,
                          reason.field().equals(Optional.of("chair")) ? "chair" : "declared")));
    }
    if (ballots.validate().isEmpty()) {
      errors.addAll(ballots.checkCarried(escalationRule()));
    }
    return errors;
  }

  /** Once the day of the meeting is over, its outcome is a report of what happened on that day. */
  public CommandOptions timed(CommandOptions options) {
    return meeting.isOver(now) ? reported(options) : options;
  }

  public CommandOptions reported(CommandOptions options) {
    return options.reportedAt(new OnDate(meeting.status().startsAt().day()));
  }

  private Optional<Rule> escalationRule() {
    return step.escalationPath()
        .map(view.framework().escalationPaths()::get)
        .map(EscalationPath::rule);
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  public FieldError toFieldError(Reason reason) {
    return FieldError.atAnswer(
        reason, questions().withOptional(step.questions()), ownField(reason.field().orElse("")));
  }

  private static String ownField(String field) {
    return switch (field) {
      case "votes", "reason", "why", "option", "chair", "attendance" -> field;
      case DecisionEvent.DISSENT -> DISSENT.name();
      default -> "";
    };
  }

  /** A decision adopts the last report of the same outcome that had no effect, if there is one. */
  public AgendaCommand.DecideItem command(FormData data) {
    String option = data.text("option");
    Map<String, Value> answers =
        new HashMap<>(FormAnswers.of(questions().forOutcome(option), data).values());
    DISSENT
        .find(data)
        .ifPresent(reasons -> answers.put(DecisionEvent.DISSENT, new Value.Text(reasons)));
    Optional<Long> adopts =
        new AdoptableReports(view, item, escalationLevel().isPresent())
            .of(option).stream().map(JournalEntry::sequence).reduce((earlier, later) -> later);
    return new AgendaCommand.DecideItem(
        item.item(), option, answers, ballots(data).votes(), adopts);
  }

  public MeetingCommand disagreement(FormData data) {
    return new AgendaCommand.DisagreeOnItem(
        item.item(),
        DISSENT.get(data),
        ballots(data).votesInDisagreement(),
        Control.text("option").find(data),
        questions().proposed(data).values());
  }
}
