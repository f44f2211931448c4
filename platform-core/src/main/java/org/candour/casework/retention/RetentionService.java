package org.candour.casework.retention;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.casework.cases.CaseEntries;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.meetings.BodyJournal;
import org.candour.casework.people.PartnershipJournal;
import org.candour.casework.request.Change;
import org.candour.casework.request.CommandRunner;
import org.candour.casework.request.QueryRunner;
import org.candour.casework.request.Request;
import org.candour.casework.request.Undone;
import org.candour.casework.store.ReadKind;
import org.candour.criteria.Value;
import org.candour.engine.retention.RetentionStanding;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;

/**
 * Manages record retention: listing, holds and erasure. Only the business unit has access; other
 * callers get empty results.
 */
public record RetentionService(CommandRunner runner, QueryRunner queries) {

  /** Lists the records that have expired or are on hold. */
  public Optional<RetentionView.Listed> list(Who who) {
    return queries.find(
        who, ReadKind.CASE, request -> records(request).map(its -> new RetentionList(its).all()));
  }

  /** Returns the retention status of one record. Viewing a case is recorded in the access log. */
  public Optional<RetentionView> view(Who who, RecordOf of) {
    if (of instanceof RecordOf.Meeting meeting) {
      return queries.find(
          who, ReadKind.MEETING, request -> records(request).flatMap(its -> its.view(meeting)));
    }
    if (of instanceof RecordOf.Person person) {
      return queries.find(
          who, ReadKind.PEOPLE, request -> records(request).flatMap(its -> its.view(person)));
    }
    return queries.ofCase(
        who,
        ReadKind.CASE,
        of.subject(),
        (request, opened) -> records(request).map(its -> its.view(opened)));
  }

  private static Optional<KeptRecords> records(Request request) {
    return request.caller().runs() ? Optional.of(new KeptRecords(request)) : Optional.empty();
  }

  /** Places a hold on a record, lifts the hold or erases the record. */
  public Outcome<RetentionView> on(Who who, RecordOf of, Command.OnRetention command, Terms terms) {
    return runner.write(
        who,
        command,
        terms,
        Optional.of(of.subject()),
        change -> new CommandRunner.Written<>(on(change, of, command), "retention"),
        where ->
            view(who, of)
                .<Outcome<RetentionView>>map(Outcome.Done::new)
                .orElseGet(() -> new Outcome.NotFound<>("record")));
  }

  private static RetentionView on(Change change, RecordOf of, Command command) {
    if (of instanceof RecordOf.Meeting meeting) {
      return onMeeting(change, meeting, command);
    }
    return of instanceof RecordOf.Person person
        ? onPerson(change, person, command)
        : onCase(change, of.subject(), command);
  }

  private static RetentionView onCase(Change change, String reference, Command command) {
    KeptRecords records = new KeptRecords(change.request());
    CaseEntries cases = new CaseEntries(change);
    Request.Opened opened = cases.find(reference);
    Optional<Happening> hold = hold(command, Optional.empty(), Optional.empty());
    if (hold.isPresent()) {
      cases.append(opened.row(), opened.journal(), List.of(hold.get()));
    } else {
      erase(cases, records, opened);
    }
    RetentionView now = records.view(cases.find(reference));
    change
        .tx()
        .cases()
        .retain(
            change.partnership(),
            opened.row().id(),
            now.row().held().isPresent(),
            now.row().erased().isPresent());
    return now;
  }

  private static void erase(CaseEntries cases, KeptRecords records, Request.Opened opened) {
    if (cases.change().caller().runs()) {
      List<Reason> against = records.view(opened).against();
      if (!against.isEmpty()) {
        throw new Undone(new Outcome.Refused<>(against));
      }
    }
    cases.erase(opened.row(), opened.journal(), KeptRecords.erasure(records.standing(opened)));
    for (KeptRecords.Notes notes : records.notes(opened.row())) {
      new BodyJournal(cases.change(), notes.body()).erase(List.of(notes.erasure()));
    }
  }

  private static RetentionView onMeeting(Change change, RecordOf.Meeting of, Command command) {
    KeptRecords records = new KeptRecords(change.request());
    List<Entry> entries =
        records.entries(of).orElseThrow(() -> new Undone(new Outcome.NotFound<>("meeting")));
    BodyJournal journal = new BodyJournal(change, of.body());
    Optional<Happening> hold = hold(command, Optional.of(of.meeting()), Optional.empty());
    if (hold.isPresent()) {
      journal.add(of.meeting(), hold.get());
    } else {
      journal.erase(
          KeptRecords.erasure(RetentionStanding.of(of.meeting(), entries, records.retention())));
      for (String part : records.drafts(of, entries)) {
        change.tx().minutes().remove(change.partnership(), of.body(), of.meeting(), part);
      }
    }
    return records.view(of).orElseThrow();
  }

  private static RetentionView onPerson(Change change, RecordOf.Person of, Command command) {
    KeptRecords records = new KeptRecords(change.request());
    RetentionStanding its =
        records
            .people()
            .standing(of.person(), records.retention())
            .filter(known -> change.caller().runs())
            .orElseThrow(() -> new Undone(new Outcome.NotFound<>("person")));
    PartnershipJournal own = PartnershipJournal.of(change.request());
    Optional<Happening> hold = hold(command, Optional.empty(), Optional.of(of.person()));
    if (hold.isPresent()) {
      own.append(
          own.journal(), change.proposal(List.of(hold.get())), false, change.caller().framework());
    } else {
      own.erase(
          own.journal(), change.proposal(KeptRecords.erasure(its)), change.caller().framework());
      change.data().forgetNames();
    }
    return records.view(of).orElseThrow();
  }

  private static Optional<Happening> hold(
      Command command, Optional<String> meeting, Optional<PersonId> person) {
    if (command instanceof Command.PlaceHold it) {
      return Optional.of(new Happening.HoldPlaced(meeting, person, reason(it.reason())));
    }
    return command instanceof Command.LiftHold it
        ? Optional.of(new Happening.HoldLifted(meeting, person, reason(it.reason())))
        : Optional.empty();
  }

  private static Map<String, Value> reason(String text) {
    return Map.of(Happening.OfRecord.REASON, new Value.Text(text));
  }
}
