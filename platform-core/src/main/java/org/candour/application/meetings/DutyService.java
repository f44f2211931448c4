package org.candour.application.meetings;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.command.Command;
import org.candour.application.command.CommandOptions;
import org.candour.application.command.DutyCommand;
import org.candour.application.command.ErasureCommand;
import org.candour.application.command.Outcome;
import org.candour.application.command.TenantUser;
import org.candour.application.request.Caller;
import org.candour.application.request.CommandRunner;
import org.candour.application.request.PartnershipData;
import org.candour.application.request.QueryRunner;
import org.candour.application.request.RequestContext;
import org.candour.application.request.RollbackException;
import org.candour.application.store.ReadKind;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.DutyEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.pathway.RecurringDuty;
import org.candour.engine.meetings.BodyFile;

/** Commands and queries for recurring duties outside any review. */
public record DutyService(CommandRunner runner, QueryRunner queries) {

  /**
   * Returns a body's meeting programme, duties and agenda. An empty id selects the duties that
   * belong to no body.
   */
  public Optional<BodyView> of(TenantUser who, String body) {
    return queries.find(who, ReadKind.CASE, request -> routines(request).of(who.person(), body));
  }

  /**
   * Returns the view of each body that has recurring duties, including the duties that belong to no
   * body.
   */
  public List<BodyView> all(TenantUser who) {
    return queries
        .read(
            who,
            request ->
                request.caller().framework().duties().values().stream()
                    .map(duty -> duty.body().orElse(BodyFile.NO_BODY))
                    .distinct()
                    .flatMap(body -> routines(request).of(who.person(), body).stream())
                    .toList())
        .orElse(List.of());
  }

  /** Records that a duty was done. */
  public Outcome<BodyView> recordDone(
      TenantUser who, DutyCommand.DoDuty command, CommandOptions terms) {
    Map<String, Value> answers = new HashMap<>();
    command.note().ifPresent(note -> answers.put(DutyEvent.DutyDone.NOTE, new Value.Text(note)));
    return write(
        who,
        command,
        command.duty(),
        terms,
        appending(new DutyEvent.DutyDone(command.duty(), answers)));
  }

  /** Withdraws the record that a duty was done. */
  public Outcome<BodyView> withdraw(
      TenantUser who, DutyCommand.TakeBackDuty command, CommandOptions terms) {
    return write(
        who,
        command,
        command.duty(),
        terms,
        appending(
            new CorrectionEvent.Corrected(
                command.place(),
                CorrectionEvent.Corrected.WITHDRAWN,
                Map.of(CorrectionEvent.Corrected.WITHDRAWN, new Value.YesNo(true)))));
  }

  /** Irreversibly erases the note recorded with a completed duty. */
  public Outcome<BodyView> erase(
      TenantUser who, String duty, ErasureCommand.Erase command, CommandOptions terms) {
    return write(who, command, duty, terms, (entries, journal) -> entries.erase(journal, command));
  }

  private static BiFunction<MeetingCommandHandler, PartnershipData.Journal, PartnershipData.Journal>
      appending(JournalEvent event) {
    return (entries, journal) ->
        entries.append(
            journal, entries.accept(entries.bodyFile(journal, Optional.empty()), journal, event));
  }

  private Outcome<BodyView> write(
      TenantUser who,
      Command command,
      String duty,
      CommandOptions terms,
      BiFunction<MeetingCommandHandler, PartnershipData.Journal, PartnershipData.Journal> update) {
    return runner.write(
        who,
        command,
        terms,
        Optional.of("duty/" + duty),
        act -> {
          String body = body(act.caller(), duty);
          MeetingCommandHandler entries =
              new MeetingCommandHandler(new CaseCommandHandler(act), body);
          PartnershipData.Journal after = update.apply(entries, entries.journal());
          RecurringDutyCalculator routines = routines(act.request());
          routines.rebuildDeadlines(body, after);
          return new CommandRunner.Written<>(
              routines.of(act.caller().framework(), who.person(), body, after), body);
        },
        body ->
            of(who, body)
                .<Outcome<BodyView>>map(Outcome.Done::new)
                .orElseGet(() -> new Outcome.NotFound<>("body")));
  }

  private static RecurringDutyCalculator routines(RequestContext request) {
    return new RecurringDutyCalculator(
        request.partnership(), request.tx(), request.data(), request.now());
  }

  private static String body(Caller caller, String duty) {
    return Optional.ofNullable(caller.framework().duties().get(duty))
        .map(RecurringDuty::body)
        .map(body -> body.orElse(BodyFile.NO_BODY))
        .orElseThrow(() -> new RollbackException(new Outcome.NotFound<>("duty")));
  }
}
