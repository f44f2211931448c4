package org.candour.web.meetings.sitting;

import jakarta.ws.rs.NotFoundException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.candour.application.cases.access.AccessService;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.meetings.MeetingService;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/**
 * Saves the attendance table. Each arrival, departure and declaration is a command of its own, so a
 * refusal does not affect the other rows. The declarations and the chair depend on who is present,
 * so they wait until every row has been accepted.
 *
 * @param reload loads the meeting again, with the same item open
 */
record AttendanceSaver(
    MeetingService meetings, AccessService access, Supplier<MeetingScreen> reload) {

  /** The meeting afterwards, and what was refused. */
  record Result(MeetingScreen screen, List<FieldError> errors) {}

  Result save(MeetingScreen before, FormData data) {
    AttendanceForm form = new AttendanceForm(before, data);
    List<AttendanceForm.Change> changes = form.changes();
    List<FieldError> errors = new ArrayList<>(apply(before.view(), changes));
    if (!errors.isEmpty()) {
      return new Result(reload.get(), errors);
    }
    form.declared().forEach(person -> errors.addAll(declare(before.view(), person)));
    MeetingScreen arrived = changes.isEmpty() && form.declared().isEmpty() ? before : reload.get();
    List<AttendanceForm.Change> chair = new AttendanceForm(arrived, data).chair();
    errors.addAll(apply(arrived.view(), chair));
    return new Result(chair.isEmpty() ? arrived : reload.get(), errors);
  }

  /** The changes of one field build on each other, so they stop at the first refusal. */
  private List<FieldError> apply(MeetingView before, List<AttendanceForm.Change> changes) {
    List<FieldError> errors = new ArrayList<>();
    Set<String> refused = new HashSet<>();
    MeetingView latest = before;
    for (AttendanceForm.Change change : changes) {
      if (refused.contains(change.control())) {
        continue;
      }
      Outcome<MeetingView> outcome = execute(latest, change);
      errors.addAll(refusals(outcome, change.control()));
      if (outcome instanceof Outcome.Done<MeetingView> done) {
        latest = done.result();
      } else {
        refused.add(change.control());
      }
    }
    return errors;
  }

  private Outcome<MeetingView> execute(MeetingView view, AttendanceForm.Change change) {
    return meetings.execute(
        view.caller().user(),
        view.status().body(),
        view.status().meeting(),
        change.command(),
        change.command().requiresVersionCheck()
            ? change.options().withVersionTag(view.tag())
            : change.options());
  }

  private List<FieldError> declare(MeetingView view, PersonId person) {
    AccessCommand command =
        new AccessCommand.MakeDeclarations(
            person, Set.copyOf(view.caller().framework().access().declarations().keySet()));
    return view.undeclaredCases(person).stream()
        .flatMap(
            reference ->
                refusals(
                    access.execute(view.caller().user(), reference, command, CommandOptions.now()),
                    AttendanceForm.DECLARED)
                    .stream())
        .toList();
  }

  private static List<FieldError> refusals(Outcome<?> outcome, String control) {
    if (outcome instanceof Outcome.Refused<?> refused) {
      return refused.reasons().stream().map(reason -> FieldError.of(reason, control)).toList();
    }
    if (outcome instanceof Outcome.Changed<?>) {
      return List.of(
          FieldError.input(
              control,
              "A colleague has just changed this meeting. Check the attendance and save it again"));
    }
    if (outcome instanceof Outcome.Done<?>) {
      return List.of();
    }
    throw new NotFoundException();
  }
}
