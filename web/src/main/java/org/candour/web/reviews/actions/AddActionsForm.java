package org.candour.web.reviews.actions;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.candour.application.assurance.audit.AuditView;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.access.AccessView.AgencyRepresentatives;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.ActionCommand.AgreeActions.Agreed;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.ProposalCommand;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.audit.AuditSubject;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.people.InvitationLinkPage;

/**
 * The form that adds a recommendation and several actions at once. It has a fixed number of slots
 * for actions, and empty slots are ignored.
 */
final class AddActionsForm {
  static final Control<String> RECOMMENDATION = Control.text("recommendation");

  /** The review that the actions belong to. */
  private static final Control<String> FROM = Control.text("from");

  private static final Control<String> RECOMMENDS = Control.narrative("recommends", "The reason");
  private static final Control<String> HOW = Control.narrative("how", "The reason");
  private static final int USUAL_SLOTS = 6;
  private static final List<Slot> SLOTS =
      IntStream.rangeClosed(1, ReportEvent.ReportSectionSaved.MOST_RECOMMENDATIONS)
          .mapToObj(Slot::new)
          .toList();

  /** The controls of one action. */
  record Slot(int number) {
    Control<String> description() {
      return Control.narrative("what-" + number, "The reason")
          .required("Enter what needs to be done");
    }

    Control<String> measure() {
      return Control.narrative("measure-" + number, "The reason");
    }

    Control<ActionOwner> owner() {
      return Control.text("owner-" + number).required("Select an owner").map(ActionOwner::parse);
    }

    Control<String> type() {
      return Control.text("type-" + number);
    }

    Control<LocalDate> due() {
      return Control.date("by-" + number, "The due date");
    }

    List<Control<?>> controls() {
      return List.of(description(), measure(), owner(), due().required("Enter the due date"));
    }

    boolean hasText(FormData data) {
      return isEntered(description(), data)
          || isEntered(measure(), data)
          || isEntered(owner(), data);
    }

    boolean isFilled(FormData data) {
      return hasText(data) || due().find(data).isPresent() || due().error(data).isPresent();
    }

    Agreed action(FormData data) {
      ActionOwner owner = owner().get(data);
      return new Agreed(
          description().get(data),
          owner.agency(),
          owner.person(),
          due().get(data),
          measure().find(data),
          type().find(data));
    }
  }

  private AddActionsForm() {}

  static FormFlow flow(
      CaseView view, Supplier<List<AgencyRepresentatives>> agencies, FormData data) {
    FormFlow flow =
        FormFlow.of(form -> page(view, agencies.get(), data, "", List.of()))
            .acceptingPastEvent()
            .controls(RECOMMENDS, HOW)
            .check(AddActionsForm::missingRecommendation);
    for (Slot slot : filledSlots(data)) {
      flow.controls(slot.controls());
    }
    flow.check(sent -> StartChoice.validate(view, sent));
    return flow.eachRefusal(reason -> atControl(reason, data));
  }

  /**
   * Returns a form whose first action is what an organisation promised in an audit, if anything.
   */
  static FormData promised(CaseView view, String organisation, String standard) {
    Slot first = SLOTS.get(0);
    return AuditView.auditIn(view)
        .flatMap(
            audit ->
                audit.gradedQuestions().stream()
                    .filter(question -> question.id().equals(standard))
                    .findFirst()
                    .flatMap(
                        question ->
                            audit
                                .form(organisation, AuditSubject.SELF)
                                .map(form -> form.to(question).improvement())))
        .map(
            text ->
                FormData.empty()
                    .with(first.description().name(), text)
                    .with(first.owner().name(), organisation))
        .orElseGet(FormData::empty);
  }

  static ActionCommand.AgreeActions command(FormData data) {
    return new ActionCommand.AgreeActions(
        FROM.find(data).orElse(""),
        Optional.empty(),
        RECOMMENDATION.find(data),
        RECOMMENDS.find(data),
        filledSlots(data).stream().map(slot -> slot.action(data)).toList(),
        HOW.find(data));
  }

  /** Returns the command as it is, or one that proposes the same if the user chose to wait. */
  static CaseCommand started(ActionCommand.AgreeActions typed, FormData data) {
    return StartChoice.waits(data)
        ? new ProposalCommand.ProposeActions(
            typed.review(),
            typed.recommendation(),
            typed.recommends(),
            typed.actions(),
            typed.how())
        : typed;
  }

  /** Returns the form with this owner given to the first action that has none. */
  static FormData withOwner(FormData data, String agency) {
    return SLOTS.stream()
        .filter(slot -> !isEntered(slot.owner(), data))
        .findFirst()
        .filter(slot -> slot.number() == 1 || slot.isFilled(data))
        .map(slot -> data.with(slot.owner().name(), agency))
        .orElse(data);
  }

  static FormPage page(
      CaseView view,
      List<AgencyRepresentatives> agencies,
      FormData data,
      String banner,
      List<InvitationLinkPage> links) {
    List<AddActionsPage.Entry> entries =
        SLOTS.stream()
            .filter(slot -> slot.number() <= USUAL_SLOTS || slot.isFilled(data))
            .map(
                slot ->
                    new AddActionsPage.Entry(
                        slot.number(), slot.number() == 1 || slot.hasText(data)))
            .toList();
    return new FormPage(
        "actions/add.vm",
        CaseHeader.subpage(view, "Add recommendations and actions").withBanner(banner),
        AddActionsPage.of(view, agencies, entries, data, links));
  }

  private static List<FieldError> missingRecommendation(FormData data) {
    if (isEntered(RECOMMENDS, data)) {
      return List.of();
    }
    List<FieldError> errors = new ArrayList<>();
    if (isEntered(HOW, data)) {
      errors.add(FieldError.input(RECOMMENDS.name(), "Enter the recommendation"));
    }
    if (filledSlots(data).isEmpty()) {
      errors.add(
          FieldError.input(
              SLOTS.get(0).description().name(), "Enter a recommendation or an action"));
    }
    return errors;
  }

  /** A refusal does not say which action it concerns, so it is shown at the first that it could. */
  private static FieldError atControl(Reason reason, FormData data) {
    List<Slot> filled = filledSlots(data);
    Slot first = filled.isEmpty() ? SLOTS.get(0) : filled.get(0);
    Slot unmeasured =
        filled.stream().filter(slot -> !isEntered(slot.measure(), data)).findFirst().orElse(first);
    String field = reason.field().orElse("");
    String control =
        switch (field) {
          case "agency", "person" -> first.owner().name();
          case "by" -> first.due().name();
          case ActionPlanEvent.ActionAgreed.MEASURE -> unmeasured.measure().name();
          case ActionPlanEvent.ActionAgreed.TYPE -> first.type().name();
          case ActionPlanEvent.Recommended.HOW -> HOW.name();
          case "review" -> FROM.name();
          case "proposal" -> StartChoice.NAME;
          case "recommendation", "why", "happened" -> field;
          default -> first.description().name();
        };
    return FieldError.of(reason, control);
  }

  private static List<Slot> filledSlots(FormData data) {
    return SLOTS.stream().filter(slot -> slot.isFilled(data)).toList();
  }

  private static boolean isEntered(Control<?> control, FormData data) {
    return !data.text(control.name()).isEmpty();
  }
}
