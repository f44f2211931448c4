package org.candour.web.meetings.sitting;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.common.command.ScheduleCommand;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.MeetingView.Candidate;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.journal.AttendanceEvent.Arrived;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/**
 * The submitted attendance table, as the commands that bring the record into line with it. A row
 * that the user left alone changes nothing, so a stale page cannot undo a colleague's work.
 */
record AttendanceForm(MeetingScreen screen, FormData data) {
  static final String WHERE = "where-";
  static final String CHAIR = "chair";
  static final String DECLARED = "declared";
  static final String LEFT_AT = "left-at";
  static final String ADDED = "attendee";
  private static final String ADDED_AS = "attends-as";
  private static final String SHOWN = "was";
  private static final String SUGGESTED = "suggested";
  private static final String FROM_START = "from-start";

  /** A command, with the field at which its refusal is shown. */
  record Change(MeetingCommand command, CommandOptions options, String control) {}

  private MeetingView view() {
    return screen.view();
  }

  List<FieldError> validate() {
    List<FieldError> errors = new ArrayList<>();
    for (Candidate candidate : view().maySit()) {
      String where = data.text(WHERE + candidate.person());
      if (!where.isEmpty() && Whereabouts.of(where).isEmpty()) {
        errors.add(
            FieldError.input(
                WHERE + candidate.person(),
                "Select whether " + candidate.name() + " is in the room, online or absent"));
      }
    }
    if (candidate(data.text(ADDED)).isEmpty()
        && !(data.text(ADDED) + data.text(ADDED_AS)).isEmpty()) {
      errors.add(FieldError.input(ADDED, "Select the person to add"));
    }
    if (!data.text(ADDED_AS).isEmpty() && addedAs().isEmpty()) {
      errors.add(FieldError.input(ADDED_AS, "Select how they are attending"));
    }
    if (!data.text(CHAIR).isEmpty() && candidate(data.text(CHAIR)).isEmpty()) {
      errors.add(FieldError.input(CHAIR, "Select the chair"));
    }
    if (data.all(DECLARED).stream().anyMatch(person -> candidate(person).isEmpty())) {
      errors.add(FieldError.input(DECLARED, "Select only people who are listed"));
    }
    for (Candidate candidate : view().maySit()) {
      if (FieldError.messageFor(WHERE + candidate.person(), errors).isEmpty()) {
        checkAbsence(candidate).or(() -> checkDeparture(candidate)).ifPresent(errors::add);
      }
    }
    DepartureTimes times = new DepartureTimes(screen);
    boolean someoneLeft = view().maySit().stream().anyMatch(this::isLeaving);
    if (someoneLeft && !times.accepts(data.text(LEFT_AT))) {
      errors.add(FieldError.input(LEFT_AT, "Select when they left"));
    }
    return errors;
  }

  private boolean isLeaving(Candidate candidate) {
    return whereToSave(candidate).equals(Optional.of(Whereabouts.LEFT));
  }

  private Optional<FieldError> checkDeparture(Candidate candidate) {
    return isLeaving(candidate) && !new Roll(screen).came(new PersonId(candidate.person()))
        ? Optional.of(
            FieldError.input(
                WHERE + candidate.person(),
                candidate.name()
                    + " has not been recorded as attending. Select In the room or Online first"))
        : Optional.empty();
  }

  /** Someone who is absent can neither chair nor make a declaration at the meeting. */
  private Optional<FieldError> checkAbsence(Candidate candidate) {
    boolean chairs = data.is(CHAIR, candidate.person()) && isEdited(CHAIR);
    boolean declares = data.all(DECLARED).contains(candidate.person());
    if (!(chairs || declares) || willBePresent(candidate)) {
      return Optional.empty();
    }
    String message =
        chairs
            ? " cannot chair while absent. Select In the room or Online, or choose another chair"
            : " cannot declare while absent. Select In the room or Online, or remove the tick";
    return Optional.of(FieldError.input(WHERE + candidate.person(), candidate.name() + message));
  }

  private boolean willBePresent(Candidate candidate) {
    return data.is(ADDED, candidate.person())
        || whereToSave(candidate)
            .map(where -> where.mode().isPresent() || where == Whereabouts.JOINED)
            .orElseGet(
                () -> Roll.findPresent(view(), new PersonId(candidate.person())).isPresent());
  }

  /** Returns a row's answer if the user changed it, or if this first save accepts the replies. */
  private Optional<Whereabouts> whereToSave(Candidate candidate) {
    String field = WHERE + candidate.person();
    boolean takesSuggestions = data.is(SUGGESTED, "yes") && !view().status().attended();
    return Whereabouts.of(data.text(field)).filter(where -> takesSuggestions || isEdited(field));
  }

  /** Whether the user has changed anything in the table. */
  boolean isEdited() {
    return !data.text(ADDED).isEmpty()
        || !declared().isEmpty()
        || isEdited(CHAIR)
        || data.after(WHERE).stream().anyMatch(person -> isEdited(WHERE + person));
  }

  private boolean isEdited(String field) {
    return !data.text(field).isEmpty() && !data.all(SHOWN).contains(field + "=" + data.text(field));
  }

  /** Returns the arrivals, departures, withdrawn arrivals and apologies. */
  List<Change> changes() {
    List<Change> changes = new ArrayList<>();
    for (Candidate candidate : view().maySit()) {
      String field = WHERE + candidate.person();
      Optional<Whereabouts> where = Whereabouts.of(data.text(field));
      if (data.is(ADDED, candidate.person())) {
        MeetingMode mode = where.flatMap(Whereabouts::mode).orElse(view().status().mode());
        changes.addAll(arrival(candidate, mode, addedAs(), false, ADDED));
      } else {
        whereToSave(candidate).ifPresent(saved -> changes.addAll(changes(candidate, saved, field)));
      }
    }
    return changes;
  }

  private List<Change> changes(Candidate candidate, Whereabouts where, String field) {
    if (where.mode().isPresent()) {
      return arrival(candidate, where.mode().get(), Optional.empty(), true, field);
    }
    PersonId person = new PersonId(candidate.person());
    PersonAttendance recorded = new PersonAttendance(view(), person);
    if (where == Whereabouts.JOINED) {
      MeetingMode mode = recorded.lastArrival().map(Arrived::mode).orElse(view().status().mode());
      return arrival(candidate, mode, Optional.empty(), false, field);
    }
    List<Change> changes = new ArrayList<>();
    if (where != Whereabouts.LEFT) {
      changes.addAll(recorded.withdraw(field));
    } else if (Roll.findPresent(view(), person).isPresent()) {
      CommandOptions options =
          new DepartureTimes(screen)
              .find(data.text(LEFT_AT), person)
              .map(CommandOptions.now()::reportedAt)
              .orElseGet(() -> options(person, false));
      changes.add(new Change(new AttendanceCommand.Depart(person), options, field));
    }
    if (where == Whereabouts.APOLOGIES && !new Roll(screen).apologises(person)) {
      changes.add(
          new Change(
              new ScheduleCommand.AnswerInvitation(person, false, Optional.empty()),
              CommandOptions.now(),
              field));
    }
    return changes;
  }

  /**
   * Returns the changes that make a person present.
   *
   * @param undoes whether an absence that replaced their attendance was a mistake
   */
  private List<Change> arrival(
      Candidate candidate,
      MeetingMode mode,
      Optional<AttendanceClass> chosen,
      boolean undoes,
      String field) {
    PersonId person = new PersonId(candidate.person());
    PersonAttendance recorded = new PersonAttendance(view(), person);
    Optional<Attendee> present = Roll.findPresent(view(), person);
    Optional<Arrived> earlier =
        recorded.lastArrival().filter(arrived -> chosen.isEmpty() && !field.equals(ADDED));
    AttendanceClass capacity =
        chosen
            .or(() -> present.map(Attendee::as))
            .or(() -> earlier.map(Arrived::as))
            .orElse(Roll.defaultClass(candidate));
    AttendanceCommand.Arrive arrival =
        new AttendanceCommand.Arrive(person, capacity, mode, earlier.flatMap(Arrived::seat));
    if (data.is(FROM_START, "yes")) {
      return recorded.fromStart(arrival, field);
    }
    if (undoes && recorded.canBeRestored()) {
      return recorded.restore(arrival, field);
    }
    if (present
        .filter(attendee -> attendee.mode() == mode && attendee.as() == capacity)
        .isPresent()) {
      return List.of();
    }
    return List.of(
        new Change(
            present.isPresent() ? new AttendanceCommand.ChangeAttendance(arrival) : arrival,
            options(person, false),
            field));
  }

  /** Returns those who are ticked as having declared. */
  List<PersonId> declared() {
    return data.all(DECLARED).stream().flatMap(person -> PersonId.of(person).stream()).toList();
  }

  /**
   * Returns the change of chair, once the other changes are in the record. A chair who was only
   * suggested is skipped if they are absent or have yet to declare. Where the policy names an
   * agency, its member is not known until the first save.
   */
  List<Change> chair() {
    return data.person(CHAIR)
        .or(
            () ->
                data.is(SUGGESTED, "yes") ? new Roll(screen).onlyEligibleChair() : Optional.empty())
        .filter(person -> !view().status().chair().equals(Optional.of(person)))
        .filter(
            person ->
                isEdited(CHAIR)
                    || (view().status().chair().isEmpty()
                        && Roll.findPresent(view(), person).isPresent()
                        && view().undeclaredCases(person).isEmpty()))
        .map(
            person ->
                isEdited(CHAIR) && data.is(FROM_START, "yes")
                    ? new PersonAttendance(view(), person).chairFromStart(CHAIR)
                    : List.of(
                        new Change(
                            new AttendanceCommand.TakeChair(person), options(person, true), CHAIR)))
        .orElse(List.of());
  }

  /** Returns the form without the table's saved fields, which then show the record again. */
  FormData unsaved(List<FieldError> refused) {
    Set<String> kept =
        refused.stream().map(FieldError::control).collect(Collectors.toCollection(HashSet::new));
    if (kept.stream().anyMatch(field -> field.startsWith(WHERE) || field.equals(ADDED))) {
      kept.addAll(List.of(CHAIR, DECLARED)); // they wait for the rows
    }
    FormData rest = data;
    List<String> fields = new ArrayList<>(List.of(CHAIR, DECLARED, ADDED));
    data.after(WHERE).forEach(person -> fields.add(WHERE + person));
    for (String field : fields) {
      rest = kept.contains(field) ? rest : rest.with(field, List.of());
    }
    rest = kept.contains(ADDED) ? rest : rest.with(ADDED_AS, List.of());
    return kept.isEmpty() ? rest.with(FROM_START, List.of()).with(LEFT_AT, List.of()) : rest;
  }

  /** Once the day is over, a change is a report of what happened at the meeting. */
  private CommandOptions options(PersonId person, boolean takesChair) {
    return view().isOver(screen.now()) || data.is(FROM_START, "yes")
        ? CommandOptions.now().reportedAt(view().timeOfCorrection(person, takesChair))
        : CommandOptions.now();
  }

  private Optional<Candidate> candidate(String person) {
    return view().maySit().stream()
        .filter(candidate -> candidate.person().equals(person))
        .findFirst();
  }

  private Optional<AttendanceClass> addedAs() {
    return Stream.of(AttendanceClass.values())
        .filter(capacity -> data.is(ADDED_AS, capacity.name()))
        .findFirst();
  }
}
