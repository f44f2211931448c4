package org.candour.application.meetings;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.common.command.NewMeetingCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.ReadKind;
import org.candour.application.messaging.mail.ChairChangeNotifier;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.messaging.mail.PersonToTell;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.EventTime;
import org.candour.engine.PeopleEngine;
import org.candour.engine.meetings.AttendanceFigures;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.MeetingRecorders;
import org.candour.engine.people.Vacancy;
import org.candour.engine.validation.Authority;

/** Commands and queries on meetings. */
public record MeetingService(CommandRunner runner, QueryRunner queries) {
  /** The state of a cancelled meeting in the meeting projection. */
  static final String CALLED_OFF = "called-off";

  /** Books a meeting with an empty agenda. */
  public Outcome<MeetingView> call(
      TenantUser user, String body, EventTime startsAt, MeetingMode mode, CommandOptions options) {
    return call(user, new NewMeetingCommand.CallMeeting(body, startsAt, mode), List.of(), options);
  }

  /** Calls a meeting and lists a case's decisions on its agenda, atomically. */
  public Outcome<MeetingView> call(
      TenantUser user,
      NewMeetingCommand.CallMeeting booking,
      List<AgendaCommand.ListItem> items,
      CommandOptions options) {
    return runner.write(
        user,
        booking,
        options,
        items.stream().findFirst().map(AgendaCommand.ListItem::reference),
        context -> {
          MeetingCommandHandler handler = handler(context, booking.body());
          MeetingCommandHandler.UpdatedMeeting called =
              handler.call(booking.startsAt(), booking.mode());
          for (AgendaCommand.ListItem item : items) {
            called = handler.handle(called.meeting(), called.journal(), item);
          }
          called = new MeetingFollowUp(handler).afterBooking(called);
          return new CommandRunner.Written<>(
              requireView(context, booking.body(), called.meeting(), called.journal()),
              called.meeting());
        },
        meeting -> view(user, booking.body(), meeting));
  }

  /** Lists a case's decisions on a meeting's agenda, or none if any is refused. */
  public Outcome<MeetingView> list(
      TenantUser user,
      String body,
      String meeting,
      List<AgendaCommand.ListItem> items,
      CommandOptions options) {
    return runner.onMeeting(
        user,
        body,
        meeting,
        items.get(0),
        options,
        context -> {
          items.subList(0, items.size() - 1).forEach(item -> apply(context, body, meeting, item));
          return apply(context, body, meeting, items.get(items.size() - 1));
        },
        () -> view(user, body, meeting));
  }

  /** Executes a command on a meeting. */
  public Outcome<MeetingView> execute(
      TenantUser user,
      String body,
      String meeting,
      MeetingCommand command,
      CommandOptions options) {
    return runner.onMeeting(
        user,
        body,
        meeting,
        command,
        options,
        context -> apply(context, body, meeting, command),
        () -> view(user, body, meeting));
  }

  /**
   * Records a decision, but refuses one that breaks a rule even if it is entered after the meeting.
   * {@link #execute} would store that as a report with no effect.
   */
  public Outcome<MeetingView> decide(
      TenantUser user,
      String body,
      String meeting,
      AgendaCommand.DecideItem command,
      CommandOptions options) {
    return runner.onMeeting(
        user,
        body,
        meeting,
        command,
        options,
        context -> {
          MeetingView view = apply(context, body, meeting, command);
          List<Reason> breaches =
              new ItemOutcomeWarnings(context.request(), view.status()).breaches(command.item());
          RollbackException.refuseIfAny(breaches);
          return view;
        },
        () -> view(user, body, meeting));
  }

  private static MeetingView apply(
      CommandContext context, String body, String meeting, MeetingCommand command) {
    MeetingCommandHandler handler = handler(context, body);
    PartnershipData.StoredJournal journal = handler.journal();
    if (context.isStale(command, journal.head())) {
      throw new RollbackException(
          new Outcome.Changed<>(requireView(context, body, meeting, journal)));
    }
    MeetingCommandHandler.UpdatedMeeting updated =
        new MeetingFollowUp(handler).after(command, handler.handle(meeting, journal, command));
    return requireView(context, body, meeting, updated.journal());
  }

  private static MeetingCommandHandler handler(CommandContext context, String body) {
    return new MeetingCommandHandler(new CaseCommandHandler(context), body);
  }

  private static MeetingView requireView(
      CommandContext context, String body, String meeting, PartnershipData.StoredJournal journal) {
    return new MeetingViewBuilder(context.request())
        .of(body, meeting, journal)
        .orElseThrow(() -> RollbackException.notFound("meeting"));
  }

  /**
   * Returns warnings about candidate dates for a case's decision. Dates without warnings are
   * omitted.
   */
  public Map<LocalDate, List<String>> dateWarnings(
      TenantUser user, AgendaCommand.ListItem item, Set<LocalDate> days) {
    return queries
        .find(
            user,
            request ->
                request
                    .open(item.reference())
                    .map(
                        openedCase ->
                            new MeetingDateAdvisor(request)
                                .of(openedCase.assessment(), item, days)))
        .orElse(Map.of());
  }

  /** Returns the ids of the bodies whose meetings the user may book. */
  public Set<String> bookableBodies(TenantUser user) {
    return queries.read(user, MeetingService::bookableBodies).orElse(Set.of());
  }

  /** The same within an existing request. */
  public static Set<String> bookableBodies(RequestContext request) {
    Authority authority = request.authority();
    return request.framework().bodies().keySet().stream()
        .filter(
            body ->
                !request.caller().closed()
                    && MeetingRecorders.includes(request.person(), body, authority))
        .collect(Collectors.toSet());
  }

  /** Returns warnings about a candidate date for a meeting that has no cases yet. */
  public List<String> dateWarnings(TenantUser user, LocalDate day) {
    return queries.read(user, request -> new MeetingDateAdvisor(request).of(day)).orElse(List.of());
  }

  /** Returns whom moving or cancelling a meeting tells, if the viewer may do either. */
  public List<PersonToTell> toTell(MeetingView view) {
    return view.permissions().canChange()
        ? queries
            .read(
                view.caller().user(),
                request ->
                    new ChairChangeNotifier(MailEnqueuer.of(request))
                        .toTell(view.status().body(), view.status().meeting()))
            .orElse(List.of())
        : List.of();
  }

  /** Returns a body's vacancies today. */
  public List<Vacancy> vacancies(TenantUser user, String body) {
    return queries
        .read(
            user,
            request ->
                PeopleEngine.vacancies(
                        request.framework(), request.authority().appointments(), request.today())
                    .stream()
                    .filter(vacancy -> vacancy.body().equals(body))
                    .toList())
        .orElse(List.of());
  }

  /** Returns warnings about a candidate date for rescheduling a meeting. */
  public List<String> dateWarnings(TenantUser user, String body, String meeting, LocalDate day) {
    return queries
        .read(
            user,
            request -> {
              PartnershipData.StoredJournal journal = request.data().bodyJournal(body);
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
  public List<MemberAttendanceRow> attendance(TenantUser user, String body) {
    return queries.read(user, request -> attendance(request, body)).orElse(List.of());
  }

  private static List<MemberAttendanceRow> attendance(RequestContext request, String body) {
    PartnershipData data = request.data();
    Authority authority = data.authorityAt(request.now());
    if (!request.caller().scrutineer()
        && !MeetingRecorders.includes(request.person(), body, authority)) {
      return List.of();
    }
    PartnershipData.StoredJournal journal = data.bodyJournal(body);
    BodyFile bodyFile = data.bodyFile(body, journal, Optional.empty(), request.now());
    return new AttendanceFigures(bodyFile, request.now())
        .since(request.today().minusYears(1)).stream()
            .map(
                member ->
                    new MemberAttendanceRow(
                        member.person().value(),
                        data.nameOf(member.person()),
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
  public Optional<MeetingView> view(TenantUser user, String body, String meeting) {
    return queries.find(
        user,
        ReadKind.MEETING,
        request -> {
          PartnershipData.StoredJournal journal = request.data().bodyJournal(body);
          Optional<MeetingView> view = new MeetingViewBuilder(request).of(body, meeting, journal);
          view.stream()
              .flatMap(meetingView -> meetingView.cases().keySet().stream())
              .forEach(id -> request.logAccess(ReadKind.MEETING, id));
          return view;
        });
  }
}
