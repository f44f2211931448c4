package org.candour.web.cases.steps;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.access.AccessView.AgencyRepresentatives;
import org.candour.application.cases.papers.AgencyEnquiries;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.DecisionCommand;
import org.candour.application.common.command.ProgressCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.AuditRules;
import org.candour.domain.pathway.OutsideApproval;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.Offer.Act;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.commission.Candidate;
import org.candour.engine.commission.Commission;
import org.candour.engine.meetings.Handover;
import org.candour.engine.meetings.HandoverContent;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.CaseIdentity;
import org.candour.web.cases.ContactPauseWarning;
import org.candour.web.cases.EarlierDecision;
import org.candour.web.cases.JointReviews;
import org.candour.web.cases.NoticeText;
import org.candour.web.cases.PlanSummary;
import org.candour.web.cases.ReferralSummary;
import org.candour.web.common.ReasonView;
import org.candour.web.common.Urls;
import org.candour.web.common.challenges.ChallengeList;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.form.OptionView;
import org.candour.web.common.form.Question;
import org.candour.web.reviews.actions.StepPlanFields;
import org.candour.web.reviews.documents.StepDocuments;
import org.candour.web.reviews.reports.ReportSummary;
import org.candour.web.reviews.reports.SendingForm;

/**
 * The form for an action on a step: its questions, the submitted answers and the resulting command.
 */
final class StepForm {
  private static final String NO_OPTION = "Choose one of the answers";

  private static final Set<Act> DECIDING_ACTS =
      Set.of(Act.DECIDE, Act.ENDORSE, Act.SETTLE_DISAGREEMENT);

  private static final Set<Act> ACTS_NEEDING_REASON =
      Set.of(Act.EXTEND, Act.RAISE_DISAGREEMENT, Act.ESCALATE_DISAGREEMENT);

  private final CaseView view;
  private final Target target;
  private final FormData formData;
  private final Offer offer;
  private final ReviewStatus reviewStatus;
  private final StepStatus stepStatus;
  private List<FollowingTask> following = List.of();

  /** Identifies an action on a step of a review. */
  record Target(String review, String step, String act) {
    boolean is(Act kind) {
      return kind.name().toLowerCase(Locale.ROOT).replace('_', '-').equals(act);
    }
  }

  private StepForm(CaseView view, Target target, FormData formData, Offer offer) {
    this.view = view;
    this.target = target;
    this.formData = formData;
    this.offer = offer;
    this.reviewStatus = view.assessment().review(target.review()).orElseThrow();
    this.stepStatus = reviewStatus.step(target.step()).orElseThrow();
  }

  /** Returns the form, or empty if the action is not offered. */
  static Optional<StepForm> of(CaseView view, Target target, FormData formData) {
    List<Offer> offers =
        view.assessment()
            .review(target.review())
            .filter(review -> review.step(target.step()).isPresent())
            .map(ReviewStatus::offers)
            .orElse(List.of());
    return offers.stream()
        .filter(offer -> offer.step().equals(target.step()) && target.is(offer.act()))
        .reduce(StepForm::mergeOffers)
        .map(offer -> new StepForm(view, target, formData, offer));
  }

  /** Merges two offers, so that a step's extendable limits become options of one form. */
  private static Offer mergeOffers(Offer offer, Offer other) {
    List<Offer.Choice> options = new ArrayList<>(offer.options());
    options.addAll(other.options());
    return new Offer(
        offer.act(), offer.step(), offer.label(), offer.refused(), options, offer.questions());
  }

  /**
   * Returns the flow of this submission. The notice and agencies are loaded only if the page is
   * shown.
   */
  FormFlow flow(Supplier<NoticePanel> notice, Supplier<List<AgencyRepresentatives>> agencies) {
    FormFlow flow = FormFlow.of(form -> page(form.errors(), notice.get(), agencies));
    if (completesStep()) {
      flow.controls(optionControl(), agencyControl())
          .check(data -> FormAnswers.allowingDepartures(questions(), data).errors())
          .controls(dateField().control())
          .check(dateField()::unconfirmedWarnings)
          .controls(reasonControl());
    }
    return flow.check(data -> plan().map(plan -> plan.errors(completesStep())).orElse(List.of()))
        .acceptingPastEvent()
        .eachRefusal(this::atControl)
        .version(view.tag());
  }

  /** Offers these tasks on the form too. */
  StepForm followedBy(List<FollowingTask> tasks) {
    following = tasks;
    return this;
  }

  /** The form's second button saves its documents and plan, and leaves the step open. */
  boolean completesStep() {
    return !formData.is("go", "save");
  }

  /** Returns the error for a form that is sent without files, if that leaves it nothing to do. */
  Optional<FieldError> nothingToSave() {
    if (completesStep() || plan().filter(StepPlanFields::isEntered).isPresent()) {
      return Optional.empty();
    }
    return plan()
        .map(plan -> FieldError.input("recommends", "Enter a recommendation or an action"))
        .or(
            () ->
                documents(List.of()).uploads().stream()
                    .findFirst()
                    .map(upload -> FieldError.input(upload.id(), "Select a file")));
  }

  Optional<StepPlanFields> plan() {
    return offer.act() == Act.DO || offer.act() == Act.DECIDE
        ? StepPlanFields.of(view, target.review(), stepStatus.step(), offer, formData)
        : Optional.empty();
  }

  FormPage page(
      List<FieldError> errors, NoticePanel notice, Supplier<List<AgencyRepresentatives>> agencies) {
    StepDocuments documents = documents(errors);
    StepPage page =
        new StepPage(
            CaseIdentity.of(view),
            url(),
            caseUrl(),
            offer.label(),
            briefing(),
            ChallengeList.atStep(view, target.review(), offer.step()),
            documents,
            notice,
            choice(),
            fields(documents, errors),
            plan().map(plan -> plan.toView(agencies.get())).orElse(null),
            plan().map(StepPlanFields::unanswered).orElse(List.of()),
            following.stream().map(task -> task.toView(formData, errors)).toList(),
            departsFromProcedure(),
            onlyBy(),
            dateQuestion());
    return new FormPage("cases/steps/step.vm", CaseHeader.subpage(view, offer.label()), page);
  }

  private String caseUrl() {
    return CaseHeader.url(view);
  }

  private String url() {
    return CaseHeader.stepsUrl(caseUrl(), target.review()) + Urls.of(target.step(), target.act());
  }

  private StepPage.Briefing briefing() {
    Step step = stepStatus.step();
    List<String> notes = new ArrayList<>(NoticeText.briefing(stepStatus, view));
    notes.addAll(step.labels().guidance());
    notes.addAll(StepCosts.of(view, target.review(), step));
    List<String> told =
        Handover.bodies(reviewStatus.type(), step).stream().map(Owner::displayText).toList();
    if (!told.isEmpty()) {
      notes.add(
          "Once passed on, this goes on the next agenda of "
              + Sentence.and(told)
              + ". Members can read "
              + HandoverContent.describe(step)
              + ", without names.");
    }
    SendingForm.closingWarning(view, reviewStatus, step).ifPresent(notes::add);
    notes.addAll(byMembers().explanation());
    return new StepPage.Briefing(
        step.owner().name(),
        ReasonView.of(step.rule()),
        ReasonView.of(offer.refused()),
        notes,
        OutstandingReturnsWarning.of(view, target.review(), offer.act()),
        decides() ? AgencyEnquiries.of(view, reviewStatus).stillOpen() : List.of(),
        referrals(),
        earlierDecisions(),
        plan().isPresent()
                && view.assessment().plan().ofReview(target.review()).isEmpty()
                && view.proposals().ofReview(target.review()).isEmpty()
            ? List.of()
            : PlanSummary.of(view, target.review(), step),
        step instanceof Step.Obligation && PublicationRules.of(step).isEmpty()
            ? List.of()
            : view.familyViews(target.review()),
        ReportSummary.sentAt(view, target.review(), target.step()).stream().toList(),
        CaseHeader.scrutinyReportUrl(view),
        ContactPauseWarning.beside(view, Stream.of(step)));
  }

  /** One response to several reviews' decisions needs each in view, under its review's name. */
  private List<EarlierDecision> earlierDecisions() {
    List<ReviewStatus> others = isJoint() ? joint().all() : List.of();
    return Stream.concat(Stream.of(reviewStatus), others.stream())
        .flatMap(
            review ->
                EarlierDecision.answeredBy(view, review, target.step()).stream()
                    .map(decision -> others.isEmpty() ? decision : decision.in(review)))
        .toList();
  }

  private boolean isJoint() {
    return offer.act() == Act.DO || offer.act() == Act.ENDORSE;
  }

  private JointReviews joint() {
    return new JointReviews(view, target.review(), target.step());
  }

  /** Until a review has an outcome, each decision and endorsement is about what was referred. */
  private List<ReferralSummary> referrals() {
    boolean weighsReferral =
        (offer.act() == Act.DECIDE || offer.act() == Act.ENDORSE)
            && !reviewStatus.type().isMatter()
            && ReviewOutcome.of(reviewStatus).isEmpty();
    return weighsReferral ? ReferralSummary.of(reviewStatus, view, caseUrl()) : List.of();
  }

  /** Returns what the form starts with: a settlement starts from the answers that were proposed. */
  FormData initialData() {
    FormData data = formData;
    for (Map.Entry<String, String> reason :
        optional().map(OptionalDecisionQuestions::suggestions).orElse(Map.of()).entrySet()) {
      data = data.with(FormAnswers.ANSWER + reason.getKey(), reason.getValue());
    }
    return joint().tickAll(proposal().fill(data, withOptional(offer.questions())));
  }

  private Optional<OptionalDecisionQuestions> optional() {
    return offer.act() == Act.DECIDE || offer.act() == Act.SETTLE_DISAGREEMENT
        ? Optional.of(new OptionalDecisionQuestions(view, reviewStatus, target.step()))
        : Optional.empty();
  }

  private List<PathwayQuestion> withOptional(List<PathwayQuestion> own) {
    return Stream.concat(own.stream(), optional().stream().flatMap(more -> more.all().stream()))
        .toList();
  }

  private ProposedDecision proposal() {
    return offer.act() == Act.SETTLE_DISAGREEMENT
        ? ProposedDecision.of(view, reviewStatus, target.step())
        : new ProposedDecision(Optional.empty());
  }

  private StepPage.Choice choice() {
    String picked =
        formData.text("option").isEmpty() ? proposal().option() : formData.text("option");
    return new StepPage.Choice(
        legend(), visibleOptions().stream().map(option -> OptionView.of(option, picked)).toList());
  }

  private StepPage.Fields fields(StepDocuments documents, List<FieldError> errors) {
    List<PathwayQuestion> asked =
        questionsFor(offer.options().stream().map(Offer.Choice::id).toList());
    boolean hidesSubjects =
        view.assessment()
            .matter()
            .flatMap(matter -> matter.type().audit())
            .filter(AuditRules::hasSubjects)
            .isPresent();
    return new StepPage.Fields(
        agencies(),
        dateField().toView(formData),
        asksReason(),
        asked.stream()
            .filter(question -> !documents.attaches(question))
            .map(question -> question(question, errors))
            .toList(),
        optional()
            .map(more -> more.model(formData, errors))
            .orElse(OptionalDecisionQuestions.View.NONE),
        answeredByReport(),
        hidesSubjects,
        isJoint() ? joint().options() : List.of());
  }

  /** A duty counts as a decision if it signs a document off. */
  private boolean decides() {
    return DECIDING_ACTS.contains(offer.act())
        || (offer.act() == Act.DO
            && ReviewDocument.of(reviewStatus.type()).stream()
                .anyMatch(document -> document.signOffs().contains(stepStatus.step())));
  }

  /** How long an outside body has had a document is worked out from these two dates. */
  private String dateQuestion() {
    return OutsideApproval.in(reviewStatus.type()).stream()
        .filter(approval -> approval.includes(target.step()))
        .filter(approval -> offer.act() == Act.DO || offer.act() == Act.ENDORSE)
        .map(approval -> offer.act() == Act.DO ? "When was it sent?" : "When did they reply?")
        .findFirst()
        .orElse("");
  }

  private String onlyBy() {
    Owner owner = stepStatus.takenBy(view.assessment().facts()).orElse(stepStatus.step().owner());
    return view.isReportOnly(target.review(), offer) ? owner.displayText() : "";
  }

  StepDocuments documents(List<FieldError> errors) {
    if (offer.questions().isEmpty() && offer.act() != Act.DO) {
      return StepDocuments.NONE;
    }
    List<String> agencies = agencies().stream().map(Question.Pick::value).toList();
    return StepDocuments.of(view, target.review(), target.step(), agencies, url(), errors);
  }

  private boolean answeredByReport() {
    return reviewStatus.type().report().stream()
        .flatMap(report -> report.sections().stream())
        .flatMap(section -> section.covers().stream())
        .anyMatch(id -> formData.is(FormAnswers.ANSWER + id, "yes"));
  }

  private StepDateField dateField() {
    return new StepDateField(offer.act(), reviewStatus, stepStatus);
  }

  /** Returns the names of the review's candidates, if the question chooses one. */
  private List<String> candidates(PathwayQuestion question) {
    return stepStatus
        .step()
        .choiceOfCandidate()
        .filter(choice -> choice.field().id().equals(question.field().id()))
        .stream()
        .flatMap(choice -> Commission.in(view.history(), target.review()).candidates().stream())
        .map(Candidate::name)
        .distinct()
        .toList();
  }

  private StepPage.Asked question(PathwayQuestion question, List<FieldError> errors) {
    List<String> onlyFor = new ArrayList<>();
    List<Integer> notFor = new ArrayList<>();
    for (Offer.Choice option : visibleOptions()) {
      if (question.onlyFor().isEmpty() || question.onlyFor().contains(option.id())) {
        onlyFor.add("“" + option.label() + "”");
      } else {
        notFor.add(visibleOptions().indexOf(option) + 1);
      }
    }
    return new StepPage.Asked(
        StepDocuments.question(view, target.review(), question, formData, errors)
            .among(candidates(question)),
        notFor.isEmpty() ? "" : Sentence.or(onlyFor),
        notFor);
  }

  private String legend() {
    return switch (offer.act()) {
      case DO ->
          stepStatus.step().owner() instanceof Owner.ByAgency
              ? "What did the agency reply?"
              : "Which of these applies?";
      case ENDORSE ->
          view.isTheirs(target.review(), offer)
                  && !(stepStatus.step().owner() instanceof Owner.Outside)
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

  private boolean questionsDependOnOption() {
    return !offer.options().isEmpty()
        && offer.questions().stream().anyMatch(question -> !question.onlyFor().isEmpty());
  }

  private List<PathwayQuestion> questions() {
    return withOptional(questionsFor(List.of(formData.text("option"))));
  }

  private List<PathwayQuestion> questionsFor(List<String> options) {
    return offer.questions().stream()
        .filter(question -> !view.assessment().facts().isAnsweredForEach(question.field().id()))
        .filter(
            question ->
                !questionsDependOnOption()
                    || options.stream()
                        .anyMatch(option -> question.applies(option, view.assessment().facts())))
        .map(question -> question.in(view.assessment().facts()))
        .toList();
  }

  private boolean departsFromProcedure() {
    return offer.refused().stream().anyMatch(ReasonView::isOverridableByAnyUser)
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
    return sent.isEmpty() ? view.caller().agencies().contains(agency) : sent.equals(agency);
  }

  private Control<Offer.Choice> optionControl() {
    return Control.choice("option", offer.options(), Offer.Choice::id, NO_OPTION)
        .onlyIf(data -> !visibleOptions().isEmpty());
  }

  private Control<String> agencyControl() {
    Control<String> agency = Control.text("agency");
    return agencies().isEmpty()
        ? agency
        : agency.required("Select the agency that sent this return");
  }

  private Control<String> reasonControl() {
    Control<String> reason = Control.narrative("reason", "The reason");
    return asksReason() ? reason.required(missingReasonMessage()) : reason;
  }

  private boolean asksReason() {
    return ACTS_NEEDING_REASON.contains(offer.act());
  }

  private String missingReasonMessage() {
    return switch (offer.act()) {
      case RAISE_DISAGREEMENT -> "Enter what has not been agreed";
      case ESCALATE_DISAGREEMENT -> "Enter why it is being escalated";
      default -> "Enter why more time is needed";
    };
  }

  /** Places a refusal from the engine at the field it concerns. */
  private FieldError atControl(Reason reason) {
    String field = reason.field().orElse("");
    if (OptionView.FIELDS.contains(field)) {
      return FieldError.of(reason, "option");
    }
    boolean asked =
        field.equals(ReviewDocument.OUTSIDE_REPORT)
            || withOptional(offer.questions()).stream()
                .anyMatch(question -> question.field().id().equals(field));
    String control = asked ? FormAnswers.ANSWER + field : ownField(field);
    return plan()
        .filter(
            plan ->
                plan.isEntered() && control.isEmpty() && !field.isEmpty() && !field.equals("step"))
        .map(plan -> plan.atControl(reason))
        .orElseGet(() -> FieldError.of(reason, control));
  }

  private String ownField(String field) {
    return switch (field) {
      case "until", "value", "on" -> dateField().name();
      case "reason" -> asksReason() ? field : "";
      case "agency" -> agencies().isEmpty() ? "" : field;
      case "happened", "why" -> field;
      default -> "";
    };
  }

  /** Returns the command for this review, then that for each other review that is ticked. */
  List<CaseCommand> commands() {
    return joint().selected(isJoint() ? formData.all(JointReviews.FIELD) : List.of()).stream()
        .flatMap(
            review -> of(view, new Target(review, target.step(), target.act()), formData).stream())
        .map(StepForm::command)
        .toList();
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
              moreTime ? Optional.of(date().day()) : Optional.empty(),
              moreTime ? Optional.of(formData.text("reason")) : Optional.empty(),
              answers);
    }
    return switch (offer.act()) {
      case DO ->
          new ProgressCommand.DoStep(
              review,
              step,
              agencyControl().find(formData),
              Control.text("option").find(formData),
              answers);
      case DECIDE -> new DecisionCommand.Decide(review, step, option, answers);
      case ENDORSE -> new DecisionCommand.Endorse(review, step, option, answers);
      case EXTEND ->
          new ProgressCommand.ExtendDeadline(
              review, step, option, date().day(), formData.text("reason"));
      case PLAN_DAY -> new ProgressCommand.PlanStepDate(review, step, date());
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

  private EventTime date() {
    return dateField().control().get(formData);
  }
}
