package org.candour.casework.closure;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.people.PartnershipJournal;
import org.candour.casework.request.Change;
import org.candour.casework.request.CommandRunner;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.QueryRunner;
import org.candour.casework.request.Request;
import org.candour.casework.request.Undone;
import org.candour.casework.store.ReadKind;
import org.candour.criteria.Value;
import org.candour.engine.Engine;
import org.candour.engine.closure.Closure;
import org.candour.engine.closure.Closures;
import org.candour.engine.ruling.Authority;
import org.candour.engine.ruling.Proposal;
import org.candour.journal.Happening;
import org.candour.journal.Subject;
import org.candour.time.Civil;
import org.candour.time.WorkingCalendar;

/** Previews and records a partnership's office closure days. */
public record ClosureService(CommandRunner runner, QueryRunner queries) {
  private static final String REASON = "reason";

  /** Returns the non-working days, or empty if the user has no role in the partnership. */
  public Optional<ClosureView> view(Who who) {
    return queries.read(
        who,
        request ->
            view(
                request,
                Engine.closures(own(request).journal().entries()),
                request.data().calendar()));
  }

  private static PartnershipJournal own(Request request) {
    return PartnershipJournal.of(request);
  }

  private static ClosureView view(Request request, Closures closures, WorkingCalendar calendar) {
    boolean manages = request.caller().runs();
    return new ClosureView(
        Civil.dayOf(request.now()),
        manages ? closures : new Closures(closures.all().stream().filter(Closure::counts).toList()),
        calendar,
        request.data().names(),
        request.person(),
        manages,
        manages && alone(request));
  }

  private static boolean alone(Request request) {
    return Authority.at(request.now(), request.data().history(), request.data().appointments())
        .runners()
        .equals(Set.of(request.person()));
  }

  /**
   * Forecasts which deadlines would move if the days were closed, or returns every reason they
   * cannot be.
   */
  public Outcome<Foretold> foretell(Who who, Command.CloseDays command) {
    try {
      return queries
          .find(who, ReadKind.CASE, request -> Optional.of(foretold(request, command)))
          .<Outcome<Foretold>>map(Outcome.Done::new)
          .orElseGet(() -> new Outcome.NotFound<>("partnership"));
    } catch (Undone refused) {
      return refused.as();
    }
  }

  private static Foretold foretold(Request request, Command.CloseDays it) {
    Happening what = new Happening.DaysClosed(it.from(), it.until(), it.name());
    PartnershipData.Journal journal = own(request).journal();
    Proposal proposal =
        new Change(request, Terms.now()).proposal(List.of(what)).notBefore(journal.entries());
    Subject subject = Subject.ofPartnership(request.partnership().value());
    Change.admitted(Engine.admit(request.data().peopleFile(subject, journal, false), proposal));
    Forecast forecast =
        Forecast.of(request, new WorkedDays(request).closing(it.from(), it.until(), it.name()));
    return foretold(request, it.from(), it.until(), it.name(), false, forecast);
  }

  private static Foretold foretold(
      Request request,
      LocalDate from,
      LocalDate until,
      String name,
      boolean opens,
      Forecast forecast) {
    boolean passed = from.isBefore(Civil.dayOf(request.now()));
    boolean second = passed || (opens && forecast.clears());
    return new Foretold(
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
   * @param place the sequence number of the closure
   */
  public Optional<Foretold> foretell(Who who, long place) {
    return queries.find(
        who,
        ReadKind.CASE,
        request ->
            Engine.closures(own(request).journal().entries())
                .at(place)
                .filter(its -> request.caller().runs() && its.state() != Closure.State.OPEN)
                .map(its -> foretold(request, its)));
  }

  private static Foretold foretold(Request request, Closure its) {
    WorkedDays days = new WorkedDays(request);
    boolean opens = its.counts();
    Forecast forecast =
        Forecast.of(
            request, opens ? days.opening(its) : days.closing(its.from(), its.until(), its.name()));
    return foretold(request, its.from(), its.until(), its.name(), opens, forecast);
  }

  /** Closes days, reopens them or records the second person's approval or refusal. */
  public Outcome<ClosureView> on(Who who, Command.OnDays command, Terms terms) {
    return runner.write(
        who,
        command,
        terms,
        Optional.empty(),
        change -> {
          PartnershipJournal own = own(change.request());
          PartnershipData.Journal before = own.journal();
          PartnershipData.Journal after =
              own.append(
                  before,
                  change.proposal(List.of(happening(change.request(), command, before))),
                  false,
                  change.caller().framework());
          WorkingCalendar calendar = new WorkedDays(change.request()).follow(before, after);
          return new CommandRunner.Written<>(
              view(change.request(), Engine.closures(after.entries()), calendar), "days");
        },
        where ->
            view(who)
                .<Outcome<ClosureView>>map(Outcome.Done::new)
                .orElseGet(() -> new Outcome.NotFound<>("partnership")));
  }

  private static Happening happening(
      Request request, Command.OnDays command, PartnershipData.Journal journal) {
    if (command instanceof Command.CloseDays it) {
      return new Happening.DaysClosed(it.from(), it.until(), it.name());
    }
    if (command instanceof Command.OpenDays it) {
      boolean clears =
          Engine.closures(journal.entries())
              .at(it.place())
              .filter(its -> request.caller().runs() && its.counts())
              .map(its -> Forecast.of(request, new WorkedDays(request).opening(its)).clears())
              .orElse(false);
      return new Happening.DaysOpened(it.place(), clears, reason(Optional.of(it.reason())));
    }
    Command.AnswerDays it = (Command.AnswerDays) command;
    return new Happening.DaysAnswered(it.place(), it.agrees(), reason(it.reason()));
  }

  private static Map<String, Value> reason(Optional<String> reason) {
    Map<String, Value> answers = new HashMap<>();
    reason.filter(r -> !r.isBlank()).ifPresent(r -> answers.put(REASON, new Value.Text(r)));
    return answers;
  }
}
