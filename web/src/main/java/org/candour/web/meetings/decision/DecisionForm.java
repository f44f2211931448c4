package org.candour.web.meetings.decision;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.meetings.MeetingView;
import org.candour.application.reviews.reports.RecordedAnswers;
import org.candour.domain.criteria.Facts;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.EscalationPosition;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.Offer.Act;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.PlanSummary;
import org.candour.web.cases.TestView;
import org.candour.web.cases.steps.EarlierDecision;
import org.candour.web.cases.steps.OutstandingReturnsWarning;
import org.candour.web.common.ReasonView;
import org.candour.web.common.Urls;
import org.candour.web.common.form.AnswerLine;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.form.FormView;
import org.candour.web.common.form.OptionView;
import org.candour.web.common.form.Question;
import org.candour.web.meetings.ChallengeView;
import org.candour.web.meetings.MeetingPage;
import org.candour.web.reviews.documents.StepDocuments;

/** The forms for a decision at a meeting: their pages, their checks and the resulting commands. */
record DecisionForm(
    MeetingView meeting,
    ItemStanding item,
    CaseView view,
    ReviewStatus review,
    Step.Decision step) {
  private static final Control<String> DISAGREEMENT =
      Control.narrative("reason", "The reason").required("Say what is not agreed");
  private static final Control<EventTime> DECIDED_ON =
      Control.dateTime("happened", "The date it happened")
          .onlyIf(data -> data.is("basis", "report"));

  static Optional<DecisionForm> of(MeetingView meeting, ItemStanding item, CaseView view) {
    Optional<ReviewStatus> review = view.assessment().review(item.review());
    return review
        .flatMap(status -> status.type().step(item.step()))
        .flatMap(DecisionForm::asDecision)
        .map(step -> new DecisionForm(meeting, item, view, review.orElseThrow(), step));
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

  /** The choice of an option, which records nothing. */
  FormFlow choiceFlow() {
    return FormFlow.of(form -> page("meetings/decision/choose.vm", form)).controls(option());
  }

  /** The answers and votes for the chosen option, and then their check. */
  FormFlow decisionFlow() {
    return commandFlow("meetings/decision/answer.vm")
        .controls(option())
        .check(data -> FormAnswers.allowingDepartures(questions(data), data).errors())
        .check(this::checkSitting)
        .acceptingPastEvent()
        .preview(this::checkPage);
  }

  FormFlow disagreementFlow() {
    return commandFlow("meetings/decision/disagree.vm")
        .controls(DISAGREEMENT)
        .check(data -> ballots(data).validate())
        .acceptingPastEvent();
  }

  private FormFlow commandFlow(String template) {
    return FormFlow.of(form -> page(template, form))
        .requiredVersion(meeting.tag())
        .refusals(reasons -> reasons.stream().map(this::toFieldError).toList());
  }

  Control<DecisionOption> option() {
    return Control.choice("option", step.options(), DecisionOption::id, "Choose what is decided");
  }

  FormPage checkPage(FormData data) {
    return page("meetings/decision/check.vm", new FormView(data, List.of(), meeting.tag()));
  }

  private FormPage page(String template, FormView form) {
    return new FormPage(
        template, MeetingPage.subpage(meeting.caller(), meeting, step.name()), model(form));
  }

  DecisionPage model(FormView form) {
    FormData data = form.data();
    String meetingUrl = MeetingPage.address(meeting);
    BallotFields ballots = ballots(data);
    List<Question> questions =
        questions(data).stream()
            .map(
                question ->
                    StepDocuments.question(view, review.review(), question, data, form.errors()))
            .toList();
    return new DecisionPage(
        CaseHeader.name(view),
        step.name(),
        meetingUrl + Urls.of("items", item.item()),
        meetingUrl,
        ReasonView.of(step.rule()),
        background(),
        readiness(form),
        options(data),
        option().find(data).map(DecisionOption::label).orElse(""),
        new DecisionPage.Answers(questions, adoptable(data), answers(data)),
        new DecisionPage.Votes(
            ballots.rule(), ballots.list(), ballots.withoutVote(), ballots.lines()),
        escalatesTo());
  }

  private DecisionPage.Background background() {
    return new DecisionPage.Background(
        settles(),
        ChallengeView.unanswered(view),
        OutstandingReturnsWarning.of(view, item.review()),
        EarlierDecision.answeredBy(view, review, step.id()),
        PlanSummary.of(view, item.review(), step),
        StepDocuments.atMeeting(view, review, step.id()),
        review.tests().stream()
            .map(
                result ->
                    new AnswerLine(result.test().name(), TestView.label(result.finding().answer())))
            .toList());
  }

  private DecisionPage.Readiness readiness(FormView form) {
    List<String> outstanding =
        obstacles(form.data()).stream()
            .map(reason -> reason.message() + reason.remedy().map(" "::concat).orElse(""))
            .map(text -> text.replaceFirst("\\.$", ""))
            .toList();
    List<Reason> refused = offer().map(Offer::refused).orElse(List.of());
    return new DecisionPage.Readiness(
        outstanding,
        item.quorum().message(),
        item.quorum().allows(),
        ReasonView.of(refused),
        form.asksWhy() || refused.stream().anyMatch(ReasonView::isOverridableByAnyUser));
  }

  /**
   * Returns who settles a disagreement in this case, or the name of the escalation path if that is
   * not yet known. If this body already has the disagreement, returns who gets it next.
   */
  private String escalatesTo() {
    Facts facts = view.assessment().facts();
    return escalationLevel()
        .map(
            position ->
                position.next(facts).map(next -> named(next.owner(), position.path())).orElse(""))
        .orElseGet(
            () ->
                step.escalationPath()
                    .map(view.framework().escalationPaths()::get)
                    .map(path -> named(path.settles(facts), path))
                    .orElse(""));
  }

  private static String named(Optional<Owner> owner, EscalationPath path) {
    return owner.map(Owner::name).orElse(path.name());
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

  private List<PathwayQuestion> questions(FormData data) {
    return step.questions().stream()
        .filter(step.items()::shows)
        .filter(question -> question.applies(data.text("option"), view.assessment().facts()))
        .map(question -> question.in(view.assessment().facts()))
        .toList();
  }

  private List<Option> adoptable(FormData data) {
    AdoptableReports reports = new AdoptableReports(view, item, escalationLevel().isPresent());
    return reports.of(data.text("option")).stream()
        .map(
            entry ->
                new Option(
                    Long.toString(entry.sequence()),
                    "Entry " + entry.sequence() + ", " + entry.metadata().happened().displayText()))
        .toList();
  }

  private List<AnswerLine> answers(FormData data) {
    List<AnswerLine> lines = new ArrayList<>();
    lines.addAll(
        AnswerLine.of(
            questions(data).stream().map(PathwayQuestion::field).toList(),
            FormAnswers.of(questions(data), data).values()));
    DECIDED_ON
        .find(data)
        .ifPresent(time -> lines.add(new AnswerLine("Date of the decision", time.displayText())));
    return lines;
  }

  /** Checks the declarations, the chair and the votes. */
  List<FieldError> checkSitting(FormData data) {
    List<FieldError> errors = new ArrayList<>();
    for (Reason reason : obstacles(data)) {
      errors.add(FieldError.of(reason, reason.field().filter("votes"::equals).orElse("")));
    }
    BallotFields ballots = ballots(data);
    List<FieldError> invalidVotes = ballots.validate();
    errors.addAll(invalidVotes.isEmpty() ? ballots.checkCarried(escalationRule()) : invalidVotes);
    return errors;
  }

  /** Warns before the check page. A decision that is reported afterwards is flagged instead. */
  private List<Reason> obstacles(FormData data) {
    return data.is("basis", "report") ? List.of() : ballots(data).obstacles(view.reference());
  }

  private Optional<Rule> escalationRule() {
    return step.escalationPath()
        .map(view.framework().escalationPaths()::get)
        .map(EscalationPath::rule);
  }

  /** Adds the answers that the record already holds, for the user to edit. */
  FormData prefill(FormData chosen) {
    RecordedAnswers recorded = new RecordedAnswers(view, review, item.sitting(), meeting.names());
    FormData data = chosen;
    for (Map.Entry<String, String> answer : recorded.suggestions(questions(chosen)).entrySet()) {
      data = data.with(FormAnswers.ANSWER + answer.getKey(), answer.getValue());
    }
    return data;
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  private FieldError toFieldError(Reason reason) {
    String field = reason.field().orElse("");
    boolean asked =
        step.questions().stream().anyMatch(question -> question.field().id().equals(field));
    return FieldError.of(reason, asked ? FormAnswers.ANSWER + field : ownField(field));
  }

  private static String ownField(String field) {
    return switch (field) {
      case "votes", "reason", "why" -> field;
      case "happened" -> "basis";
      default -> "";
    };
  }

  MeetingCommand command(FormData data) {
    Optional<Long> adopts =
        Optional.of(data.text("adopts"))
            .filter(sequenceNumber -> sequenceNumber.matches("\\d{1,9}"))
            .map(Long::valueOf);
    return new AgendaCommand.DecideItem(
        item.item(),
        data.text("option"),
        FormAnswers.of(questions(data), data).values(),
        ballots(data).votes(),
        adopts);
  }

  MeetingCommand disagreement(FormData data) {
    return new AgendaCommand.DisagreeOnItem(
        item.item(), DISAGREEMENT.get(data), ballots(data).votes());
  }
}
