package org.candour.casework.meetings;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.candour.body.Mode;
import org.candour.casework.cases.CaseEntries;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.request.Change;
import org.candour.casework.request.CommandRunner;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.QueryRunner;
import org.candour.casework.request.Request;
import org.candour.casework.request.Undone;
import org.candour.casework.store.Ids;
import org.candour.casework.store.ReadKind;
import org.candour.engine.meetings.AttendanceFigures;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.Keepers;
import org.candour.engine.ruling.Authority;
import org.candour.journal.Subject;
import org.candour.time.Civil;
import org.candour.time.When;

/** Commands and queries on meetings. */
public record MeetingService(CommandRunner runner, QueryRunner queries) {
  /** The state of a cancelled meeting in the meeting projection. */
  static final String CALLED_OFF = "called-off";

  /** Calls a meeting of a body. */
  public Outcome<MeetingView> call(Who who, String body, When startsAt, Mode mode, Terms terms) {
    return runner.write(
        who,
        new Command.CallMeeting(body, startsAt, mode),
        terms,
        Optional.empty(),
        change -> grown(change, body, entries(change, body).call(startsAt, mode)),
        where -> again(who, body, where));
  }

  /** Calls a meeting and lists a case's decision on its agenda, atomically. */
  public Outcome<MeetingView> call(
      Who who, Command.CallMeeting calls, Command.ListItem item, Terms terms) {
    return runner.write(
        who,
        calls,
        terms,
        Optional.of(item.reference()),
        change -> {
          MeetingEntries entries = entries(change, calls.body());
          MeetingEntries.Grown called = entries.call(calls.startsAt(), calls.mode());
          return grown(change, calls.body(), entries.on(called.meeting(), called.journal(), item));
        },
        where -> again(who, calls.body(), where));
  }

  /** Executes a command on a meeting. */
  public Outcome<MeetingView> on(
      Who who, String body, String meeting, Command.OnMeeting command, Terms terms) {
    return runner.write(
        who,
        command,
        terms,
        Optional.of(body + "/" + meeting),
        change -> {
          MeetingEntries entries = entries(change, body);
          PartnershipData.Journal journal = entries.journal();
          if (change.stale(command, journal.head())) {
            throw new Undone(
                shown(
                    new MeetingViews(change.request()).of(body, meeting, journal),
                    Outcome.Changed::new));
          }
          return grown(change, body, entries.on(meeting, journal, command));
        },
        where -> again(who, body, where));
  }

  private static MeetingEntries entries(Change change, String body) {
    return new MeetingEntries(new CaseEntries(change), body);
  }

  private static CommandRunner.Written<MeetingView> grown(
      Change change, String body, MeetingEntries.Grown grown) {
    MeetingView view =
        new MeetingViews(change.request())
            .of(body, grown.meeting(), grown.journal())
            .orElseThrow(() -> new Undone(new Outcome.NotFound<>("meeting")));
    return new CommandRunner.Written<>(view, grown.meeting());
  }

  private Outcome<MeetingView> again(Who who, String body, String meeting) {
    return shown(view(who, body, meeting), Outcome.Done::new);
  }

  private static Outcome<MeetingView> shown(
      Optional<MeetingView> view, Function<MeetingView, Outcome<MeetingView>> how) {
    return view.map(how).orElseGet(() -> new Outcome.NotFound<>("meeting"));
  }

  /**
   * Returns warnings about candidate dates for a case's decision. Dates without warnings are
   * omitted.
   */
  public Map<LocalDate, List<String>> proposed(
      Who who, Command.ListItem item, Set<LocalDate> days) {
    return queries
        .read(
            who,
            request ->
                request
                    .open(item.reference())
                    .map(its -> new ProposedDays(request).of(its.assessment(), item, days))
                    .orElse(Map.of()))
        .orElse(Map.of());
  }

  /** Returns warnings about a candidate date for a meeting that has no cases yet. */
  public List<String> proposed(Who who, LocalDate day) {
    return queries.read(who, request -> new ProposedDays(request).of(day)).orElse(List.of());
  }

  /** Returns warnings about a candidate date for rescheduling a meeting. */
  public List<String> proposed(Who who, String body, String meeting, LocalDate day) {
    return queries
        .read(
            who,
            request -> {
              PartnershipData.Journal journal =
                  request.data().journal(Subject.ofBody(body), Ids.ofBody(body));
              return new MeetingViews(request)
                  .of(body, meeting, journal)
                  .map(view -> new ProposedDays(request).of(view, day))
                  .orElse(List.of());
            })
        .orElse(List.of());
  }

  /**
   * Returns the members' attendance over the last twelve months. Available to those who administer
   * the body's meetings and to the scrutineer.
   */
  public List<AttendedRow> attendance(Who who, String body) {
    return queries.read(who, request -> attendance(request, body)).orElse(List.of());
  }

  private static List<AttendedRow> attendance(Request request, String body) {
    PartnershipData data = request.data();
    Authority now = Authority.at(request.now(), data.history(), data.appointments());
    if (!request.caller().scrutinises() && !Keepers.are(request.person(), body, now)) {
      return List.of();
    }
    PartnershipData.Journal journal = data.journal(Subject.ofBody(body), Ids.ofBody(body));
    BodyFile bodyFile = data.bodyFile(body, journal, Optional.empty(), request.now());
    return new AttendanceFigures(bodyFile, request.now())
        .since(Civil.dayOf(request.now()).minusYears(1)).stream()
            .map(
                its ->
                    new AttendedRow(
                        its.person().value(),
                        data.names().getOrDefault(its.person().value(), its.person().value()),
                        its.seats(),
                        its.meetings(),
                        its.came(),
                        its.apologies(),
                        its.deputies()))
            .toList();
  }

  /**
   * Returns a meeting with the items visible to the user, and logs an access for each of their
   * cases.
   */
  public Optional<MeetingView> view(Who who, String body, String meeting) {
    return queries.find(
        who,
        ReadKind.MEETING,
        request -> {
          PartnershipData.Journal journal =
              request.data().journal(Subject.ofBody(body), Ids.ofBody(body));
          Optional<MeetingView> view = new MeetingViews(request).of(body, meeting, journal);
          view.stream()
              .flatMap(its -> its.cases().keySet().stream())
              .forEach(id -> request.readings().opened(request.caller(), ReadKind.MEETING, id));
          return view;
        });
  }
}
