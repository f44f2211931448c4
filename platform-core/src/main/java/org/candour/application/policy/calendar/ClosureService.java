package org.candour.application.policy.calendar;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.command.CalendarCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.people.PartnershipJournal;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CalendarEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.Engine;
import org.candour.engine.ScheduleEngine;
import org.candour.engine.calendar.Closure;
import org.candour.engine.calendar.Closures;
import org.candour.engine.validation.Proposal;

/** Previews and records a partnership's office closure days. */
public record ClosureService(CommandRunner runner, QueryRunner queries) {
  private static final String REASON = "reason";

  /** Returns the non-working days, or empty if the user has no role in the partnership. */
  public Optional<ClosureView> view(TenantUser user) {
    return queries.read(
        user,
        request ->
            view(
                request,
                ScheduleEngine.closures(partnershipJournal(request).journal().entries()),
                request.data().calendar()));
  }

  private static PartnershipJournal partnershipJournal(RequestContext request) {
    return PartnershipJournal.of(request);
  }

  private static ClosureView view(
      RequestContext request, Closures closures, WorkingCalendar calendar) {
    boolean manages = request.caller().canManageCalendar();
    return new ClosureView(
        request.today(),
        manages ? closures : new Closures(closures.all().stream().filter(Closure::counts).toList()),
        calendar,
        request.data().names(),
        request.person(),
        manages,
        manages && isSoleBusinessUnitMember(request));
  }

  private static boolean isSoleBusinessUnitMember(RequestContext request) {
    return request.authority().businessUnitMembers().equals(Set.of(request.person()));
  }

  /**
   * Forecasts which deadlines would move if the days were closed, or returns every reason they
   * cannot be.
   */
  public Outcome<ClosureImpact> forecastImpact(TenantUser user, CalendarCommand.CloseDays command) {
    try {
      return Outcome.of(
          queries.find(user, request -> Optional.of(impact(request, command))), "partnership");
    } catch (RollbackException refused) {
      return refused.outcome();
    }
  }

  private static ClosureImpact impact(RequestContext request, CalendarCommand.CloseDays closeDays) {
    JournalEvent event =
        new CalendarEvent.DaysClosed(closeDays.from(), closeDays.until(), closeDays.name());
    PartnershipData.StoredJournal journal = partnershipJournal(request).journal();
    Proposal proposal =
        new CommandContext(request, CommandOptions.now())
            .proposal(List.of(event))
            .notBefore(journal.entries());
    JournalSubject subject = JournalSubject.ofPartnership(request.partnership().value());
    CommandContext.requireAccepted(
        Engine.validate(request.data().peopleFile(subject, journal, false), proposal));
    DeadlineForecast forecast =
        DeadlineForecast.of(
            request,
            new CalendarVersionBuilder(request)
                .closing(closeDays.from(), closeDays.until(), closeDays.name()));
    return impact(request, closeDays.from(), closeDays.until(), closeDays.name(), false, forecast);
  }

  private static ClosureImpact impact(
      RequestContext request,
      LocalDate from,
      LocalDate until,
      String name,
      boolean opens,
      DeadlineForecast forecast) {
    boolean passed = from.isBefore(request.today());
    boolean second = passed || (opens && forecast.clears());
    return new ClosureImpact(
        from,
        until,
        name,
        opens,
        second,
        forecast.cases(),
        forecast.moved(),
        forecast.stay(),
        forecast.outOfOrder());
  }

  /**
   * Forecasts which deadlines would move if the pending change to a closure were approved or, with
   * none pending, if the days were reopened. Empty if the days are open or the caller lacks
   * permission.
   *
   * @param sequence the sequence number of the closure
   */
  public Optional<ClosureImpact> forecastImpact(TenantUser user, long sequence) {
    return queries.find(
        user,
        request ->
            ScheduleEngine.closures(partnershipJournal(request).journal().entries())
                .at(sequence)
                .filter(
                    closure ->
                        request.caller().canManageCalendar()
                            && closure.state() != Closure.State.OPEN)
                .map(closure -> impact(request, closure)));
  }

  private static ClosureImpact impact(RequestContext request, Closure closure) {
    CalendarVersionBuilder builder = new CalendarVersionBuilder(request);
    boolean opens = closure.counts();
    DeadlineForecast forecast =
        DeadlineForecast.of(
            request,
            opens
                ? builder.opening(closure)
                : builder.closing(closure.from(), closure.until(), closure.name()));
    return impact(request, closure.from(), closure.until(), closure.name(), opens, forecast);
  }

  /** Closes days, reopens them or records the second person's approval or refusal. */
  public Outcome<ClosureView> execute(
      TenantUser user, CalendarCommand command, CommandOptions options) {
    return runner.onPartnership(
        user, "days", command, options, context -> record(context, command), () -> view(user));
  }

  private static ClosureView record(CommandContext context, CalendarCommand command) {
    PartnershipJournal journal = partnershipJournal(context.request());
    PartnershipData.StoredJournal before = journal.journal();
    PartnershipData.StoredJournal after =
        PartnershipJournal.append(
            context, before, List.of(toEvent(context.request(), command, before)));
    WorkingCalendar calendar =
        new CalendarVersionBuilder(context.request()).applyChanges(before, after);
    return view(context.request(), ScheduleEngine.closures(after.entries()), calendar);
  }

  private static JournalEvent toEvent(
      RequestContext request, CalendarCommand command, PartnershipData.StoredJournal journal) {
    if (command instanceof CalendarCommand.CloseDays closeDays) {
      return new CalendarEvent.DaysClosed(closeDays.from(), closeDays.until(), closeDays.name());
    }
    if (command instanceof CalendarCommand.ReopenDays openDays) {
      boolean clears =
          ScheduleEngine.closures(journal.entries())
              .at(openDays.sequence())
              .filter(closure -> request.caller().canManageCalendar() && closure.counts())
              .map(
                  closure ->
                      DeadlineForecast.of(
                              request, new CalendarVersionBuilder(request).opening(closure))
                          .clears())
              .orElse(false);
      return new CalendarEvent.DaysReopened(
          openDays.sequence(), clears, reason(Optional.of(openDays.reason())));
    }
    CalendarCommand.DecideCalendarChange answerDays =
        (CalendarCommand.DecideCalendarChange) command;
    return new CalendarEvent.CalendarChangeDecided(
        answerDays.sequence(), answerDays.agrees(), reason(answerDays.reason()));
  }

  private static Map<String, Value> reason(Optional<String> reason) {
    Map<String, Value> answers = new HashMap<>();
    reason.filter(r -> !r.isBlank()).ifPresent(r -> answers.put(REASON, new Value.Text(r)));
    return answers;
  }
}
