package org.candour.web.meetings;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.ListRows.MeetingRow;
import org.candour.application.meetings.Challenge;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.meetings.MeetingDetails;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Urls;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.DateInput;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question.Parts;

/** The form that chooses or schedules the meeting at which a body takes a review's decision. */
record AgendaForm(
    CaseView view,
    Caller caller,
    String review,
    StepStatus step,
    Owner.OfBody owner,
    List<MeetingRow> meetings,
    Map<LocalDate, List<String>> notes,
    FormData formData) {
  private static final String NEW = "new";
  private static final String STARTS = "starts";

  /** Returns the form if a body decides the step or settles a disagreement on it. */
  static Optional<AgendaForm> of(
      CaseView view,
      Caller caller,
      String review,
      String step,
      List<MeetingRow> meetings,
      FormData formData) {
    return view.assessment()
        .review(review)
        .flatMap(r -> r.step(step))
        .flatMap(
            s ->
                meetingBody(s, view)
                    .or(() -> s.takenBy(view.assessment().facts()))
                    .filter(Owner.OfBody.class::isInstance)
                    .map(Owner.OfBody.class::cast)
                    .map(body -> of(view, caller, review, s, body, meetings, formData)));
  }

  private static AgendaForm of(
      CaseView view,
      Caller caller,
      String review,
      StepStatus step,
      Owner.OfBody owner,
      List<MeetingRow> meetings,
      FormData formData) {
    List<MeetingRow> meetingRows =
        meetings.stream()
            .filter(m -> m.body().equals(owner.body()))
            .filter(m -> view.assessment().about().isBefore(LondonTime.endOf(m.startsAt().day())))
            .toList();
    return new AgendaForm(view, caller, review, step, owner, meetingRows, Map.of(), formData);
  }

  private static Optional<Owner> meetingBody(StepStatus step, CaseView view) {
    return step.step() instanceof Step.Obligation duty
        ? duty.metByMeetingOf()
            .flatMap(view.framework()::body)
            .map(body -> new Owner.OfBody(body.id(), body.name()))
        : Optional.empty();
  }

  /** Returns a copy with the warnings for the selectable dates. */
  AgendaForm withDateNotes(Function<Set<LocalDate>, Map<LocalDate, List<String>>> proposed) {
    Set<LocalDate> days =
        Stream.concat(
                meetings.stream().map(MeetingRow::startsAt),
                DateInput.read(STARTS, formData).when().stream())
            .map(EventTime::day)
            .collect(Collectors.toSet());
    return new AgendaForm(
        view, caller, review, step, owner, meetings, proposed.apply(days), formData);
  }

  /** Returns the warnings about a new meeting's date. */
  MeetingDateWarnings proposed() {
    Optional<EventTime> when =
        isNewMeeting() ? DateInput.read(STARTS, formData).when() : Optional.empty();
    return MeetingDateWarnings.of(when, when.map(this::notes).orElse(List.of()));
  }

  private List<String> notes(EventTime when) {
    return notes.getOrDefault(when.day(), List.of());
  }

  AgendaPage page(List<FieldError> errors) {
    String address = CaseHeader.url(caller, view.reference());
    return new AgendaPage(
        view.reference(),
        CaseHeader.name(view),
        address + Urls.of("reviews", review, "steps", step.step().id(), "plan-meeting"),
        address,
        step.step().name(),
        owner.name(),
        step.escalationPosition().isPresent(),
        limits(step.due()),
        meetings.stream()
            .map(
                m ->
                    new AgendaPage.Meeting(
                        m.meeting(),
                        m.startsAt().displayText(),
                        formData.is("meeting", m.meeting()),
                        notes(m.startsAt())))
            .toList(),
        isNewMeeting(),
        Parts.of(STARTS, formData),
        FieldError.messageFor(STARTS, errors),
        proposed(),
        ChallengeView.of(
            Challenge.unanswered(view.history()),
            caller,
            view.reference(),
            ChallengeView.mayAnswer(view)),
        formData.is("mode", "remote"),
        MeetingDetailsFields.of(MeetingDetailsFields.read(formData, MeetingDetails.NONE), errors),
        FieldError.messageFor("meeting", errors),
        CommandOptionFields.of(
            formData, errors.stream().anyMatch(FieldError::overridable), "", errors),
        ErrorSummary.of(errors));
  }

  /**
   * Describes the open limits, soonest first, without offering dates after the soonest deadline.
   */
  static List<String> limits(List<StepDeadline> deadlines) {
    List<StepDeadline> open =
        deadlines.stream().filter(StepDeadline::isOpen).sorted(StepDeadline.SOONEST).toList();
    return open.stream().map(limit -> describe(limit, open.get(0))).distinct().toList();
  }

  private static String describe(StepDeadline limit, StepDeadline soonest) {
    if (limit.opens().isPresent()) {
      boolean cutShort =
          !soonest.target()
              && limit.calculation().isPresent()
              && StepDeadline.SOONEST.compare(soonest, limit) < 0;
      return cutShort ? "Not before " + limit.opens().orElseThrow().displayText() : limit.message();
    }
    return limit.calculation().filter(due -> limit.message().startsWith(due.date())).isPresent()
        ? (StepDeadline.SOONEST.compare(soonest, limit) < 0
                ? "Later deadline: "
                : "Decision due by ")
            + limit.message()
        : limit.message();
  }

  List<FieldError> errors() {
    List<FieldError> errors = new ArrayList<>(CommandOptionFields.validate(formData));
    errors.addAll(ScheduleMeetingForm.validateMode(formData));
    if (!isNewMeeting() && meetings.stream().noneMatch(m -> formData.is("meeting", m.meeting()))) {
      errors.add(FieldError.input("meeting", "Select a meeting"));
    }
    if (isNewMeeting()) {
      errors.addAll(ScheduleMeetingForm.validateStart(formData));
      errors.addAll(MeetingDetailsFields.validate(formData));
    }
    return errors;
  }

  static FieldError errors(Reason reason) {
    boolean when =
        reason.field().filter(f -> f.equals("startsAt") || f.equals("happened")).isPresent();
    return FieldError.of(reason, when ? "meeting" : "");
  }

  /** Whether a new meeting is to be scheduled. */
  boolean isNewMeeting() {
    return meetings.isEmpty() || formData.is("meeting", NEW);
  }

  String body() {
    return owner.body();
  }

  String meeting() {
    return formData.text("meeting");
  }

  EventTime startsAt() {
    return DateInput.read(STARTS, formData).when().orElseThrow();
  }

  MeetingMode mode() {
    return formData.is("mode", "remote") ? MeetingMode.REMOTE : MeetingMode.IN_ROOM;
  }

  AgendaCommand.ListItem item() {
    return new AgendaCommand.ListItem(view.reference(), review, step.step().id());
  }
}
