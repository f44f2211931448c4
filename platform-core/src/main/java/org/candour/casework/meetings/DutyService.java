package org.candour.casework.meetings;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.candour.casework.cases.CaseEntries;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.request.Caller;
import org.candour.casework.request.CommandRunner;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.QueryRunner;
import org.candour.casework.request.Request;
import org.candour.casework.request.Undone;
import org.candour.casework.store.ReadKind;
import org.candour.criteria.Value;
import org.candour.engine.meetings.BodyFile;
import org.candour.journal.Happening;
import org.candour.pathway.StandingDuty;

/** Commands and queries for recurring duties outside any review. */
public record DutyService(CommandRunner runner, QueryRunner queries) {

  /**
   * Returns a body's meeting programme, duties and agenda. An empty id selects the duties that
   * belong to no body.
   */
  public Optional<BodyView> of(Who who, String body) {
    return queries.find(who, ReadKind.CASE, request -> routines(request).of(who.person(), body));
  }

  /**
   * Returns the view of each body that has recurring duties, including the duties that belong to no
   * body.
   */
  public List<BodyView> all(Who who) {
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
  public Outcome<BodyView> done(Who who, Command.DoDuty command, Terms terms) {
    Map<String, Value> answers = new HashMap<>();
    command.note().ifPresent(note -> answers.put(Happening.DutyDone.NOTE, new Value.Text(note)));
    return write(
        who, command, command.duty(), terms, says(new Happening.DutyDone(command.duty(), answers)));
  }

  /** Withdraws the record that a duty was done. */
  public Outcome<BodyView> takenBack(Who who, Command.TakeBackDuty command, Terms terms) {
    return write(
        who,
        command,
        command.duty(),
        terms,
        says(
            new Happening.Corrected(
                command.place(),
                Happening.Corrected.WITHDRAWN,
                Map.of(Happening.Corrected.WITHDRAWN, new Value.YesNo(true)))));
  }

  /** Irreversibly erases the note recorded with a completed duty. */
  public Outcome<BodyView> erased(Who who, String duty, Command.Erase command, Terms terms) {
    return write(who, command, duty, terms, (entries, journal) -> entries.erase(journal, command));
  }

  private static BiFunction<MeetingEntries, PartnershipData.Journal, PartnershipData.Journal> says(
      Happening what) {
    return (entries, journal) ->
        entries.append(
            journal, entries.admitted(entries.bodyFile(journal, Optional.empty()), journal, what));
  }

  private Outcome<BodyView> write(
      Who who,
      Command command,
      String duty,
      Terms terms,
      BiFunction<MeetingEntries, PartnershipData.Journal, PartnershipData.Journal> grows) {
    return runner.write(
        who,
        command,
        terms,
        Optional.of("duty/" + duty),
        act -> {
          String body = body(act.caller(), duty);
          MeetingEntries entries = new MeetingEntries(new CaseEntries(act), body);
          PartnershipData.Journal after = grows.apply(entries, entries.journal());
          Routines routines = routines(act.request());
          routines.due(body, after);
          return new CommandRunner.Written<>(
              routines.of(act.caller().framework(), who.person(), body, after), body);
        },
        body ->
            of(who, body)
                .<Outcome<BodyView>>map(Outcome.Done::new)
                .orElseGet(() -> new Outcome.NotFound<>("body")));
  }

  private static Routines routines(Request request) {
    return new Routines(request.partnership(), request.tx(), request.data(), request.now());
  }

  private static String body(Caller caller, String duty) {
    return Optional.ofNullable(caller.framework().duties().get(duty))
        .map(StandingDuty::body)
        .map(body -> body.orElse(BodyFile.NO_BODY))
        .orElseThrow(() -> new Undone(new Outcome.NotFound<>("duty")));
  }
}
