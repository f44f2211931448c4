package org.candour.web.cases.steps;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.DecisionCommand;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.request.Caller;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.AuditRules;
import org.candour.domain.pathway.Owner;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.Offer.Act;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.PlanSummary;
import org.candour.web.common.ReasonView;
import org.candour.web.common.Urls;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OptionView;
import org.candour.web.common.form.Question;
import org.candour.web.reviews.documents.StepDocuments;
import org.candour.web.reviews.reports.ReportSummary;

/**
 * The form for an action on a step: its questions, the submitted answers and the resulting command.
 */
final class StepForm {
  private static final Set<Act> ACTS_NEEDING_REASON =
      Set.of(Act.EXTEND, Act.RAISE_DISAGREEMENT, Act.ESCALATE_DISAGREEMENT);

  private final CaseView view;
  private final Caller caller;
  private final Target target;
  private final FormData formData;
  private final Offer offer;
  private final StepStatus stepStatus;

  /** Identifies an action on a step of a review. */
  record Target(String review, String step, String act) {
    boolean is(Act kind) {
      return kind.name().toLowerCase(Locale.ROOT).replace('_', '-').equals(act);
    }
  }

  private StepForm(
      CaseView view,
      Caller caller,
      Target target,
      FormData formData,
      Offer offer,
      StepStatus status) {
    this.view = view;
    this.caller = caller;
    this.target = target;
    this.formData = formData;
    this.offer = offer;
    this.stepStatus = status;
  }

  /** Returns the form, or empty if the action is not offered. */
  static Optional<StepForm> of(CaseView view, Caller caller, Target target, FormData formData) {
    return view.assessment()
        .review(target.review())
        .flatMap(
            r ->
                r.step(target.step())
                    .flatMap(
                        s ->
                            r.offers().stream()
                                .filter(o -> o.step().equals(target.step()) && target.is(o.act()))
                                .reduce(StepForm::mergeOffers)
                                .map(o -> new StepForm(view, caller, target, formData, o, s))));
  }

  /** Merges two offers, so that a step's extendable limits become options of one form. */
  private static Offer mergeOffers(Offer offer, Offer other) {
    List<Offer.Choice> options = new ArrayList<>(offer.options());
    options.addAll(other.options());
    return new Offer(
        offer.act(), offer.step(), offer.label(), offer.refused(), options, offer.questions());
  }

  StepPage page(List<FieldError> errors, NoticePanel notice) {
    boolean choosing = choosesFirst() && chosen().isEmpty();
    boolean asksReason = ACTS_NEEDING_REASON.contains(offer.act());
    return new StepPage(
        view.reference(),
        CaseHeader.name(view),
        CaseHeader.stepsUrl(CaseHeader.url(caller, view.reference()), target.review())
            + Urls.of(target.step(), target.act()),
        CaseHeader.url(caller, view.reference()),
        offer.label(),
        stepStatus.step().owner().name(),
        ReasonView.of(stepStatus.step().rule()),
        ReasonView.of(offer.refused()),
        Stream.concat(
                StepCosts.of(view, target.review(), stepStatus.step()).stream(),
                byMembers().explanation().stream())
            .toList(),
        OutstandingReturnsWarning.of(view, target.review(), offer.act()),
        EarlierDecision.answeredBy(
            view, view.assessment().review(target.review()).orElseThrow(), target.step()),
        PlanSummary.of(view, target.review(), stepStatus.step()),
        choosing,
        choosesFirst() ? chosen().map(Offer.Choice::label).orElse("") : "",
        formData.text("option"),
        legend(),
        visibleOptions().stream().map(o -> OptionView.of(o, formData.text("option"))).toList(),
        agencies(),
        choosing ? List.of() : questions().stream().map(a -> question(a, errors)).toList(),
        day().toView(errors),
        asksReason,
        formData.text("reason"),
        FieldError.messageFor("reason", errors),
        commandOptions(errors),
        ErrorSummary.of(errors),
        notice,
        ReportSummary.sentAt(view, target.review(), target.step()).stream().toList(),
        answeredByReport(),
        documents(errors),
        view.assessment()
            .matter()
            .flatMap(matter -> matter.type().audit())
            .filter(AuditRules::hasSubjects)
            .isPresent());
  }

  private CommandOptionFields commandOptions(List<FieldError> errors) {
    CommandOptionFields fields =
        CommandOptionFields.of(formData, needsOverrideReason(errors), view.tag(), errors);
    Owner owner = stepStatus.takenBy(view.assessment().facts()).orElse(stepStatus.step().owner());
    return view.isReportOnly(target.review(), offer)
        ? fields.reportingFor(owner.displayText())
        : fields;
  }

  private StepDocuments documents(List<FieldError> errors) {
    String url =
        CaseHeader.stepsUrl(CaseHeader.url(caller, view.reference()), target.review())
            + Urls.of(target.step(), target.act());
    return offer.questions().isEmpty() && offer.act() != Act.DO
        ? StepDocuments.NONE
        : StepDocuments.of(
            view,
            target.review(),
            target.step(),
            agencies().stream().map(Question.Pick::value).toList(),
            url,
            errors);
  }

  private boolean answeredByReport() {
    return view
        .assessment()
        .review(target.review())
        .flatMap(review -> review.type().report())
        .stream()
        .flatMap(report -> report.sections().stream())
        .flatMap(section -> section.covers().stream())
        .anyMatch(id -> formData.is(FormAnswers.ANSWER + id, "yes"));
  }

  private StepDateField day() {
    return new StepDateField(
        offer.act(), view.assessment().review(target.review()).orElseThrow(), stepStatus, formData);
  }

  private Question question(PathwayQuestion question, List<FieldError> errors) {
    return StepDocuments.question(view, target.review(), question, formData, errors);
  }

  private String legend() {
    return switch (offer.act()) {
      case DO ->
          stepStatus.step().owner() instanceof Owner.ByAgency
              ? "What did the agency reply?"
              : "Which of these applies?";
      case ENDORSE ->
          view.isTheirs(target.review(), offer)
              ? "What is your response?"
              : "What was their response?";
      case EXTEND -> "Which date?";
      default -> "What is the decision?";
    };
  }

  /**
   * Returns the options to display. Escalation has none, because it always goes to the next level.
   */
  private List<Offer.Choice> visibleOptions() {
    return offer.act() == Act.ESCALATE_DISAGREEMENT ? List.of() : offer.options();
  }

  /** Whether the option is chosen on a separate page first, because the questions depend on it. */
  private boolean choosesFirst() {
    return !offer.options().isEmpty()
        && offer.questions().stream().anyMatch(a -> !a.onlyFor().isEmpty());
  }

  private Optional<Offer.Choice> chosen() {
    return offer.options().stream().filter(o -> formData.is("option", o.id())).findFirst();
  }

  private List<PathwayQuestion> questions() {
    String option = formData.text("option");
    return offer.questions().stream()
        .filter(a -> !choosesFirst() || a.applies(option, view.assessment().facts()))
        .map(a -> a.in(view.assessment().facts()))
        .toList();
  }

  private boolean needsOverrideReason(List<FieldError> errors) {
    return errors.stream().anyMatch(FieldError::overridable)
        || offer.refused().stream().anyMatch(ReasonView::isOverridableByAnyUser)
        || offer.options().stream()
            .flatMap(o -> o.refused().stream())
            .anyMatch(ReasonView::isOverridableByAnyUser);
  }

  /**
   * Returns the agencies that still owe an answer, for choosing whose answer this is. Empty unless
   * the step is answered by agencies.
   */
  private List<Question.Pick> agencies() {
    if (offer.act() != Act.DO || !(stepStatus.step().owner() instanceof Owner.ByAgency)) {
      return List.of();
    }
    return stepStatus.due().stream()
        .filter(StepDeadline::isOpen)
        .map(d -> d.responsibleParty().replaceFirst("^agency:", ""))
        .distinct()
        .filter(view.framework()::knowsAgency)
        .map(id -> new Question.Pick(id, view.framework().register().agencyName(id), picked(id)))
        .toList();
  }

  private boolean picked(String agency) {
    String sent = formData.text("agency");
    return sent.isEmpty() ? caller.agencies().contains(agency) : sent.equals(agency);
  }

  /** Validates the input before the command goes to the engine. */
  List<FieldError> errors() {
    List<FieldError> errors = new ArrayList<>();
    if (!visibleOptions().isEmpty() && chosen().isEmpty()) {
      errors.add(FieldError.input("option", "Choose one of the answers"));
    }
    if (!agencies().isEmpty() && formData.text("agency").isEmpty()) {
      errors.add(FieldError.input("agency", "Select the agency that sent this return"));
    }
    errors.addAll(FormAnswers.allowingDepartures(questions(), formData).errors());
    errors.addAll(day().validate());
    if (ACTS_NEEDING_REASON.contains(offer.act()) && formData.text("reason").isEmpty()) {
      errors.add(FieldError.input("reason", missingReasonMessage()));
    }
    errors.addAll(CommandOptionFields.checkLength("reason", formData));
    errors.addAll(CommandOptionFields.validate(formData));
    return errors;
  }

  private String missingReasonMessage() {
    return switch (offer.act()) {
      case RAISE_DISAGREEMENT -> "Enter what has not been agreed";
      case ESCALATE_DISAGREEMENT -> "Enter why it is being escalated";
      default -> "Enter why more time is needed";
    };
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  FieldError errors(Reason reason) {
    String field = reason.field().orElse("");
    boolean asked = offer.questions().stream().anyMatch(a -> a.field().id().equals(field));
    String control =
        OptionView.FIELDS.contains(field)
            ? "option"
            : asked ? FormAnswers.ANSWER + field : ownField(field);
    return FieldError.of(reason, control);
  }

  private String ownField(String field) {
    return switch (field) {
      case "until", "value", "on" -> day().field();
      case "reason" -> ACTS_NEEDING_REASON.contains(offer.act()) ? field : "";
      case "agency" -> agencies().isEmpty() ? "" : field;
      case "happened" -> formData.is("basis", "report") ? field : "basis";
      case "why" -> field;
      default -> "";
    };
  }

  CaseCommand command() {
    String review = target.review();
    String step = target.step();
    String option = formData.text("option");
    Map<String, Value> answers = FormAnswers.of(questions(), formData).values();
    if (byMembers().applies() && !formData.is("basis", "report")) {
      boolean moreTime = offer.act() == Act.EXTEND;
      return byMembers()
          .agree(
              option,
              moreTime ? Optional.of(day().day().day()) : Optional.empty(),
              moreTime ? Optional.of(formData.text("reason")) : Optional.empty(),
              answers);
    }
    return switch (offer.act()) {
      case DO -> new ProgressCommand.DoStep(review, step, text("agency"), text("option"), answers);
      case DECIDE -> new DecisionCommand.Decide(review, step, option, answers);
      case ENDORSE -> new DecisionCommand.Endorse(review, step, option, answers);
      case EXTEND ->
          new ProgressCommand.Extend(
              review, step, option, day().day().day(), formData.text("reason"));
      case PLAN_DAY -> new ProgressCommand.PlanDay(review, step, day().day());
      case RAISE_DISAGREEMENT ->
          new DecisionCommand.RaiseDisagreement(review, step, formData.text("reason"));
      case ESCALATE_DISAGREEMENT ->
          new DecisionCommand.EscalateDisagreement(
              review, step, escalationLevel(), formData.text("reason"));
      case SETTLE_DISAGREEMENT ->
          new DecisionCommand.SettleDisagreement(review, step, option, answers);
      case PLAN_MEETING -> throw new IllegalStateException("a meeting is set on its own page");
    };
  }

  private MemberAgreement byMembers() {
    return new MemberAgreement(view, target, offer.act(), stepStatus);
  }

  private int escalationLevel() {
    return Integer.parseInt(offer.options().get(0).id());
  }

  private Optional<String> text(String name) {
    return Optional.of(formData.text(name)).filter(t -> !t.isEmpty());
  }
}
