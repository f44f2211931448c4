package org.candour.application.meetings;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.command.AgendaCommand;
import org.candour.application.command.CommandOptions;
import org.candour.application.command.MeetingCommand;
import org.candour.application.command.NewMeetingCommand;
import org.candour.application.command.Outcome;
import org.candour.application.command.TenantUser;
import org.candour.application.request.CommandContext;
import org.candour.application.request.CommandRunner;
import org.candour.application.request.PartnershipData;
import org.candour.application.request.QueryRunner;
import org.candour.application.request.RequestContext;
import org.candour.application.request.RollbackException;
import org.candour.application.store.Ids;
import org.candour.application.store.ReadKind;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.meetings.AttendanceFigures;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.MeetingRecorders;
import org.candour.engine.validation.Authority;

/** Commands and queries on meetings. */
public record MeetingService(CommandRunner runner, QueryRunner queries) {
  /** The state of a cancelled meeting in the meeting projection. */
  static final String CALLED_OFF = "called-off";

  /** Calls a meeting of a body. */
  public Outcome<MeetingView> call(
      TenantUser who, String body, EventTime startsAt, MeetingMode mode, CommandOptions terms) {
    return runner.write(
        who,
        new NewMeetingCommand.CallMeeting(body, startsAt, mode),
        terms,
        Optional.empty(),
        change -> toResult(change, body, entries(change, body).call(startsAt, mode)),
        where -> replay(who, body, where));
  }

  /** Calls a meeting and lists a case's decision on its agenda, atomically. */
  public Outcome<MeetingView> call(
      TenantUser who,
      NewMeetingCommand.CallMeeting calls,
      AgendaCommand.ListItem item,
      CommandOptions terms) {
    return runner.write(
        who,
        calls,
        terms,
        Optional.of(item.reference()),
        change -> {
          MeetingCommandHandler entries = entries(change, calls.body());
          MeetingCommandHandler.UpdatedMeeting called =
              entries.call(calls.startsAt(), calls.mode());
          return toResult(
              change, calls.body(), entries.handle(called.meeting(), called.journal(), item));
        },
        where -> replay(who, calls.body(), where));
  }

  /** Executes a command on a meeting. */
  public Outcome<MeetingView> execute(
      TenantUser who, String body, String meeting, MeetingCommand command, CommandOptions terms) {
    return runner.write(
        who,
        command,
        terms,
        Optional.of(body + "/" + meeting),
        change -> {
          MeetingCommandHandler entries = entries(change, body);
          PartnershipData.Journal journal = entries.journal();
          if (change.isStale(command, journal.head())) {
            throw new RollbackException(
                toOutcome(
                    new MeetingViewBuilder(change.request()).of(body, meeting, journal),
                    Outcome.Changed::new));
          }
          return toResult(change, body, entries.handle(meeting, journal, command));
        },
        where -> replay(who, body, where));
  }

  private static MeetingCommandHandler entries(CommandContext change, String body) {
    return new MeetingCommandHandler(new CaseCommandHandler(change), body);
  }

  private static CommandRunner.Written<MeetingView> toResult(
      CommandContext change, String body, MeetingCommandHandler.UpdatedMeeting grown) {
    MeetingView view =
        new MeetingViewBuilder(change.request())
            .of(body, grown.meeting(), grown.journal())
            .orElseThrow(() -> new RollbackException(new Outcome.NotFound<>("meeting")));
    return new CommandRunner.Written<>(view, grown.meeting());
  }

  private Outcome<MeetingView> replay(TenantUser who, String body, String meeting) {
    return toOutcome(view(who, body, meeting), Outcome.Done::new);
  }

  private static Outcome<MeetingView> toOutcome(
      Optional<MeetingView> view, Function<MeetingView, Outcome<MeetingView>> how) {
    return view.map(how).orElseGet(() -> new Outcome.NotFound<>("meeting"));
  }

  /**
   * Returns warnings about candidate dates for a case's decision. Dates without warnings are
   * omitted.
   */
  public Map<LocalDate, List<String>> dateWarnings(
      TenantUser who, AgendaCommand.ListItem item, Set<LocalDate> days) {
    return queries
        .read(
            who,
            request ->
                request
                    .open(item.reference())
                    .map(
                        openedCase ->
                            new MeetingDateAdvisor(request).of(openedCase.assessment(), item, days))
                    .orElse(Map.of()))
        .orElse(Map.of());
  }

  /** Returns the ids of the bodies whose meetings the user may book. */
  public Set<String> bookableBodies(TenantUser who) {
    return queries
        .read(
            who,
            request -> {
              Authority now =
                  Authority.at(
                      request.now(), request.data().history(), request.data().appointments());
              return request.caller().framework().bodies().keySet().stream()
                  .filter(
                      body ->
                          !request.caller().closed()
                              && MeetingRecorders.includes(request.person(), body, now))
                  .collect(Collectors.toSet());
            })
        .orElse(Set.of());
  }

  /** Returns warnings about a candidate date for a meeting that has no cases yet. */
  public List<String> dateWarnings(TenantUser who, LocalDate day) {
    return queries.read(who, request -> new MeetingDateAdvisor(request).of(day)).orElse(List.of());
  }

  /** Returns warnings about a candidate date for rescheduling a meeting. */
  public List<String> dateWarnings(TenantUser who, String body, String meeting, LocalDate day) {
    return queries
        .read(
            who,
            request -> {
              PartnershipData.Journal journal =
                  request.data().journal(JournalSubject.ofBody(body), Ids.ofBody(body));
              return new MeetingViewBuilder(request)
                  .of(body, meeting, journal)
                  .map(view -> new MeetingDateAdvisor(request).of(view, day))
                  .orElse(List.of());
            })
        .orElse(List.of());
  }

  /**
   * Returns the members' attendance over the last twelve months. Available to those who administer
   * the body's meetings and to the scrutineer.
   */
  public List<MemberAttendanceRow> attendance(TenantUser who, String body) {
    return queries.read(who, request -> attendance(request, body)).orElse(List.of());
  }

  private static List<MemberAttendanceRow> attendance(RequestContext request, String body) {
    PartnershipData data = request.data();
    Authority now = Authority.at(request.now(), data.history(), data.appointments());
    if (!request.caller().scrutinises()
        && !MeetingRecorders.includes(request.person(), body, now)) {
      return List.of();
    }
    PartnershipData.Journal journal = data.journal(JournalSubject.ofBody(body), Ids.ofBody(body));
    BodyFile bodyFile = data.bodyFile(body, journal, Optional.empty(), request.now());
    return new AttendanceFigures(bodyFile, request.now())
        .since(LondonTime.dayOf(request.now()).minusYears(1)).stream()
            .map(
                member ->
                    new MemberAttendanceRow(
                        member.person().value(),
                        data.names().getOrDefault(member.person().value(), member.person().value()),
                        member.seats(),
                        member.meetings(),
                        member.came(),
                        member.apologies(),
                        member.deputies()))
            .toList();
  }

  /**
   * Returns a meeting with the items visible to the user, and logs an access for each of their
   * cases.
   */
  public Optional<MeetingView> view(TenantUser who, String body, String meeting) {
    return queries.find(
        who,
        ReadKind.MEETING,
        request -> {
          PartnershipData.Journal journal =
              request.data().journal(JournalSubject.ofBody(body), Ids.ofBody(body));
          Optional<MeetingView> view = new MeetingViewBuilder(request).of(body, meeting, journal);
          view.stream()
              .flatMap(meetingView -> meetingView.cases().keySet().stream())
              .forEach(id -> request.accessLog().logAccess(request.caller(), ReadKind.MEETING, id));
          return view;
        });
  }
}
