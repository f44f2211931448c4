package org.candour.web.meetings;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.NewMeetingCommand;
import org.candour.application.common.lists.ListRows.MeetingRow;
import org.candour.domain.body.Seat;
import org.candour.domain.form.Option;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.meetings.MeetingDetails;
import org.candour.engine.people.Vacancy;
import org.candour.engine.progress.NationalDeadline;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.JointReviews;
import org.candour.web.common.Urls;
import org.candour.web.common.challenges.ChallengeList;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/**
 * The form that chooses or schedules the meeting at which a body takes a review's decision.
 *
 * @param meetings the body's meetings that are not over, and have not deferred this decision
 * @param notes the warnings about each candidate date
 */
record AgendaForm(
    CaseView view,
    String review,
    StepStatus step,
    Owner.OfBody owner,
    List<MeetingRow> meetings,
    Map<LocalDate, List<String>> notes,
    List<Vacancy> vacancies) {
  private static final String MEETING = "meeting";

  /** Returns the form if a body decides the step or settles a disagreement on it. */
  static Optional<AgendaForm> of(
      CaseView view, String review, String stepId, List<MeetingRow> meetings) {
    Optional<StepStatus> step = view.assessment().step(review, stepId);
    Optional<Owner> owner =
        step.flatMap(
            status ->
                meetingBody(status, view).or(() -> status.takenBy(view.assessment().facts())));
    if (!(owner.orElse(null) instanceof Owner.OfBody body)) {
      return Optional.empty();
    }
    Instant now = view.assessment().about();
    List<MeetingRow> ahead =
        meetings.stream()
            .filter(row -> row.body().equals(body.body()))
            .filter(row -> now.isBefore(LondonTime.endOf(row.startsAt().day())))
            .filter(row -> !hasDeferred(row, view, review, stepId))
            .toList();
    return Optional.of(
        new AgendaForm(view, review, step.orElseThrow(), body, ahead, Map.of(), List.of()));
  }

  private static boolean hasDeferred(MeetingRow row, CaseView view, String review, String step) {
    return view.history().stream()
        .anyMatch(
            entry ->
                entry.event() instanceof ProgressEvent.DecisionDeferred deferred
                    && deferred.meeting().equals(row.meeting())
                    && deferred.review().equals(review)
                    && deferred.step().equals(step));
  }

  private static Optional<Owner> meetingBody(StepStatus step, CaseView view) {
    return step.step() instanceof Step.Obligation duty
        ? duty.metByMeetingOf()
            .flatMap(view.framework()::body)
            .map(body -> new Owner.OfBody(body.id(), body.name()))
        : Optional.empty();
  }

  /** Returns the days of the scheduled meetings, and any day that was entered. */
  Set<LocalDate> candidateDays(FormData data) {
    return Stream.concat(
            meetings.stream().map(MeetingRow::startsAt), MeetingControls.STARTS.find(data).stream())
        .map(EventTime::day)
        .collect(Collectors.toSet());
  }

  AgendaForm withDateNotes(Map<LocalDate, List<String>> byDay) {
    return new AgendaForm(view, review, step, owner, meetings, byDay, vacancies);
  }

  AgendaForm withVacancies(List<Vacancy> ofBody) {
    return new AgendaForm(view, review, step, owner, meetings, notes, ofBody);
  }

  /** Names the seats that apply to this case and lack a member. */
  private List<String> vacantSeats() {
    Set<String> vacant =
        vacancies.stream()
            .filter(vacancy -> vacancy.kind() != Vacancy.Kind.DEPUTY)
            .map(Vacancy::seat)
            .collect(Collectors.toSet());
    return view.caller().framework().body(body()).stream()
        .flatMap(group -> group.seatsFor(view.assessment().facts()).stream())
        .filter(seat -> vacant.contains(seat.id()))
        .map(Seat::name)
        .toList();
  }

  FormFlow flow() {
    return FormFlow.of(
            "meetings/agenda.vm",
            CaseHeader.subpage(view, "Book the meeting"),
            form -> page(form.data()))
        .acceptingPastEvent()
        .controls(
            MeetingControls.MODE,
            meeting(),
            MeetingControls.STARTS.onlyIf(this::isNewMeeting),
            MeetingControls.PLACE.onlyIf(this::isNewMeeting),
            MeetingControls.NO_VENUE_ONLINE.onlyIf(this::isNewMeeting),
            MeetingControls.LINK.onlyIf(this::isNewMeeting))
        .eachRefusal(AgendaForm::toFieldError);
  }

  private static FieldError toFieldError(Reason reason) {
    boolean aboutDate = reason.field().filter(Set.of("startsAt", "happened")::contains).isPresent();
    return FieldError.of(reason, aboutDate ? MEETING : "");
  }

  /** The choice among the meetings that are already scheduled. */
  Control<String> meeting() {
    return Control.choice(
            MEETING, meetings.stream().map(MeetingRow::meeting).toList(), "Select a meeting")
        .onlyIf(data -> !isNewMeeting(data));
  }

  boolean isNewMeeting(FormData data) {
    return meetings.isEmpty() || data.is(MEETING, "new");
  }

  /** Returns the warnings about a new meeting's date. */
  MeetingDateWarnings proposed(FormData data) {
    return isNewMeeting(data)
        ? MeetingDateWarnings.of(data, this::notesOn)
        : MeetingDateWarnings.NONE;
  }

  private List<String> notesOn(LocalDate day) {
    return notes.getOrDefault(day, List.of());
  }

  private AgendaPage page(FormData data) {
    String address = CaseHeader.url(view);
    return new AgendaPage(
        CaseHeader.name(view),
        address + Urls.of("reviews", review, "steps", step.step().id(), "plan-meeting"),
        address,
        step.step().name(),
        owner.name(),
        step.escalationPosition().isPresent(),
        step.step() instanceof Step.Obligation,
        Stream.concat(
                view
                    .assessment()
                    .review(review)
                    .flatMap(view::nationalDeadline)
                    .map(NationalDeadline::reminder)
                    .stream(),
                limits(step.due()).stream())
            .toList(),
        meetings.stream().map(this::option).toList(),
        proposed(data),
        ChallengeList.of(view).unanswered(),
        MeetingDetailsFields.of(data, MeetingDetails.NONE),
        joint().options(),
        vacantSeats(),
        view.caller().canManageAccounts()
            ? Urls.inPartnership(view.caller(), "people", "seats") + "#" + body()
            : "");
  }

  private AgendaPage.Meeting option(MeetingRow row) {
    return new AgendaPage.Meeting(
        row.meeting(),
        row.startsAt().displayText(),
        String.join(" ", notesOn(row.startsAt().day())));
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
    boolean later = StepDeadline.SOONEST.compare(soonest, limit) < 0;
    if (limit.opens().isPresent()) {
      boolean cutShort = later && !soonest.target() && limit.calculation().isPresent();
      return cutShort ? "Not before " + limit.opens().orElseThrow().displayText() : limit.message();
    }
    boolean startsWithDate =
        limit.calculation().filter(due -> limit.message().startsWith(due.date())).isPresent();
    if (!startsWithDate) {
      return limit.message();
    }
    return (later ? "Later deadline: " : "Decision due by ") + limit.message();
  }

  String body() {
    return owner.body();
  }

  NewMeetingCommand.CallMeeting booking(FormData data) {
    return new NewMeetingCommand.CallMeeting(
        body(), MeetingControls.STARTS.get(data), MeetingControls.mode(data));
  }

  JointReviews joint() {
    return new JointReviews(view, review, step.step().id());
  }

  /** Returns this review's item, and that of each other review that is ticked. */
  List<AgendaCommand.ListItem> items(FormData data) {
    return joint().selected(data.all(JointReviews.FIELD)).stream()
        .map(id -> new AgendaCommand.ListItem(view.reference(), id, step.step().id()))
        .toList();
  }

  AgendaCommand.ListItem item() {
    return new AgendaCommand.ListItem(view.reference(), review, step.step().id());
  }

  /**
   * View model of the form that sets the meeting for a decision.
   *
   * @param settles whether the body settles a disagreement between the decision makers
   * @param discusses whether the body has no decision to make
   * @param challenges the scrutineer's unanswered challenges in the case
   * @param limits the deadlines for the decision and how they were calculated
   * @param joint the other reviews of the case that await the same meeting
   * @param vacant the names of the body's vacant seats
   * @param membership the URL where they are filled; empty if the user may not
   */
  public record AgendaPage(
      String caseTitle,
      String action,
      String back,
      String step,
      String body,
      boolean settles,
      boolean discusses,
      List<String> limits,
      List<Meeting> meetings,
      MeetingDateWarnings proposed,
      ChallengeList challenges,
      MeetingDetailsFields details,
      List<Option> joint,
      List<String> vacant,
      String membership) {
    /**
     * A meeting that is already scheduled.
     *
     * @param notes warnings about its date for this decision
     */
    public record Meeting(String value, String label, String notes) {}
  }
}
