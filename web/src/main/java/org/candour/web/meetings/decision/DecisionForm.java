package org.candour.web.meetings.decision;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.Challenge;
import org.candour.application.meetings.MeetingView;
import org.candour.application.reviews.reports.RecordedAnswers;
import org.candour.domain.criteria.Facts;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;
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
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OptionView;
import org.candour.web.common.form.Question;
import org.candour.web.meetings.ChallengeView;
import org.candour.web.meetings.MeetingPage;
import org.candour.web.reviews.documents.StepDocuments;

/**
 * The form for a decision at a meeting: its questions, the answers so far and the resulting
 * command.
 */
record DecisionForm(
    MeetingView meeting,
    ItemStanding item,
    CaseView view,
    ReviewStatus review,
    Step.Decision step,
    Caller caller,
    FormData formData) {

  static Optional<DecisionForm> of(
      MeetingView meeting, ItemStanding item, CaseView view, Caller caller, FormData formData) {
    return view.assessment()
        .review(item.review())
        .flatMap(
            r ->
                r.type()
                    .step(item.step())
                    .flatMap(DecisionForm::asDecision)
                    .map(s -> new DecisionForm(meeting, item, view, r, s, caller, formData)));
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

  DecisionPage page(List<FieldError> errors) {
    String at = MeetingPage.address(caller, meeting.status().body(), meeting.status().meeting());
    Optional<Offer> offer = offer();
    return new DecisionPage(
        view.reference(),
        CaseHeader.name(view),
        step.name(),
        at + Urls.of("items", item.item()),
        at,
        ReasonView.of(step.rule()),
        obstacles().stream()
            .map(
                reason ->
                    (reason.message() + reason.remedy().map(" "::concat).orElse(""))
                        .replaceFirst("\\.$", ""))
            .toList(),
        item.quorum().message(),
        item.quorum().allows(),
        settles(),
        ChallengeView.of(
            Challenge.unanswered(view.history()),
            caller,
            view.reference(),
            ChallengeView.mayAnswer(view)),
        OutstandingReturnsWarning.of(view, item.review()),
        EarlierDecision.answeredBy(view, review, step.id()),
        PlanSummary.of(view, item.review(), step),
        StepDocuments.atMeeting(view, review, step.id()),
        offer.map(o -> ReasonView.of(o.refused())).orElse(List.of()),
        options(),
        step.option(formData.text("option")).map(o -> o.label()).orElse(""),
        formData.text("option"),
        formData.text("basis"),
        questions().stream().map(a -> question(a, errors)).toList(),
        review.tests().stream()
            .map(t -> new AnswerLine(t.test().name(), TestView.label(t.finding().answer())))
            .toList(),
        ballots().list(),
        ballots().withoutVote(),
        ballots().rule(),
        FieldError.messageFor("votes", errors),
        adoptable(),
        escalatesTo(),
        formData.text("reason"),
        FieldError.messageFor("reason", errors),
        answers(),
        ballots().lines(),
        formData.carried(),
        CommandOptionFields.of(formData, needsOverrideReason(errors), meeting.tag(), errors),
        ErrorSummary.of(errors));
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

  private BallotFields ballots() {
    Facts facts = view.assessment().facts();
    return new BallotFields(meeting, item, step.businessIn(facts), facts, formData);
  }

  private Optional<Offer> offer() {
    Act act =
        isEndorsement()
            ? Act.ENDORSE
            : escalationLevel().isPresent() ? Act.SETTLE_DISAGREEMENT : Act.DECIDE;
    return review.offers().stream()
        .filter(o -> o.act() == act && o.step().equals(step.id()))
        .findFirst();
  }

  private List<OptionView> options() {
    return offer()
        .map(Offer::options)
        .orElse(
            step.options().stream()
                .map(o -> new Offer.Choice(o.id(), o.label(), List.of(), Optional.empty()))
                .toList())
        .stream()
        .map(o -> OptionView.of(o, formData.text("option")))
        .toList();
  }

  boolean isChosen() {
    return step.option(formData.text("option")).isPresent();
  }

  private List<PathwayQuestion> questions() {
    return step.questions().stream()
        .filter(step.items()::shows)
        .filter(a -> a.applies(formData.text("option"), view.assessment().facts()))
        .map(a -> a.in(view.assessment().facts()))
        .toList();
  }

  private Question question(PathwayQuestion question, List<FieldError> errors) {
    return StepDocuments.question(view, review.review(), question, formData, errors);
  }

  private List<Question.Pick> adoptable() {
    return new AdoptableReports(view, item, escalationLevel().isPresent())
        .of(formData.text("option")).stream()
            .map(
                e ->
                    new Question.Pick(
                        Long.toString(e.sequence()),
                        "Entry " + e.sequence() + ", " + e.metadata().happened().displayText(),
                        formData.is("adopts", Long.toString(e.sequence()))))
            .toList();
  }

  private boolean needsOverrideReason(List<FieldError> errors) {
    return offer().stream()
            .flatMap(o -> o.refused().stream())
            .anyMatch(ReasonView::isOverridableByAnyUser)
        || errors.stream().anyMatch(FieldError::overridable);
  }

  private List<AnswerLine> answers() {
    List<AnswerLine> lines = new ArrayList<>();
    lines.addAll(
        AnswerLine.of(
            questions().stream().map(PathwayQuestion::field).toList(),
            FormAnswers.of(questions(), formData).values()));
    if (formData.is("basis", "report")) {
      CommandOptionFields.options(formData)
          .happened()
          .ifPresent(w -> lines.add(new AnswerLine("Date of the decision", w.displayText())));
    }
    return lines;
  }

  List<FieldError> errors() {
    List<FieldError> errors = new ArrayList<>();
    if (!isChosen()) {
      errors.add(notChosen());
    }
    errors.addAll(FormAnswers.allowingDepartures(questions(), formData).errors());
    List<FieldError> invalidVotes = ballots().validate();
    obstacles()
        .forEach(
            reason ->
                errors.add(
                    FieldError.of(reason, reason.field().filter("votes"::equals).orElse(""))));
    errors.addAll(invalidVotes.isEmpty() ? ballots().checkCarried(escalationRule()) : invalidVotes);
    errors.addAll(CommandOptionFields.validate(formData));
    return errors;
  }

  /** Warns before the check page. A decision that is reported afterwards is flagged instead. */
  private List<Reason> obstacles() {
    return formData.is("basis", "report") ? List.of() : ballots().obstacles(view.reference());
  }

  private Optional<Rule> escalationRule() {
    return step.escalationPath()
        .map(view.framework().escalationPaths()::get)
        .map(EscalationPath::rule);
  }

  /** Returns the form with the answers that the record already holds, for the user to edit. */
  DecisionForm prefilled() {
    MultivaluedMap<String, String> fields = new MultivaluedHashMap<>(formData.fields());
    RecordedAnswers recorded = new RecordedAnswers(view, review, item.sitting(), meeting.names());
    recorded
        .suggestions(questions())
        .forEach((id, text) -> fields.putSingle(FormAnswers.ANSWER + id, text));
    return new DecisionForm(meeting, item, view, review, step, caller, new FormData(fields));
  }

  static FieldError notChosen() {
    return FieldError.input("option", "Choose what is decided");
  }

  List<FieldError> validateDisagreement() {
    List<FieldError> errors = new ArrayList<>(CommandOptionFields.checkLength("reason", formData));
    errors.addAll(ballots().validate());
    errors.addAll(CommandOptionFields.validate(formData));
    if (formData.text("reason").isEmpty()) {
      errors.add(0, FieldError.input("reason", "Say what is not agreed"));
    }
    return errors;
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  FieldError errors(Reason reason) {
    String field = reason.field().orElse("");
    boolean asked = step.questions().stream().anyMatch(a -> a.field().id().equals(field));
    return FieldError.of(reason, asked ? FormAnswers.ANSWER + field : ownField(field));
  }

  private static String ownField(String field) {
    return switch (field) {
      case "votes", "reason", "why" -> field;
      case "happened" -> "basis";
      default -> "";
    };
  }

  MeetingCommand command() {
    Optional<Long> adopts =
        Optional.of(formData.text("adopts"))
            .filter(sequenceNumber -> sequenceNumber.matches("\\d{1,9}"))
            .map(Long::valueOf);
    return new AgendaCommand.DecideItem(
        item.item(),
        formData.text("option"),
        FormAnswers.of(questions(), formData).values(),
        ballots().votes(),
        adopts);
  }

  MeetingCommand disagreement() {
    return new AgendaCommand.DisagreeOnItem(
        item.item(), formData.text("reason"), ballots().votes());
  }
}
