package org.candour.application.retention;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.command.Command;
import org.candour.application.command.CommandOptions;
import org.candour.application.command.Outcome;
import org.candour.application.command.RetentionCommand;
import org.candour.application.command.TenantUser;
import org.candour.application.meetings.BodyJournal;
import org.candour.application.people.PartnershipJournal;
import org.candour.application.request.CommandContext;
import org.candour.application.request.CommandRunner;
import org.candour.application.request.QueryRunner;
import org.candour.application.request.RequestContext;
import org.candour.application.request.RollbackException;
import org.candour.application.store.ReadKind;
import org.candour.application.store.minutes.DraftMinutesRepository;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.retention.RetentionStatus;

/**
 * Manages record retention: listing, holds and erasure. Only the business unit has access; other
 * callers get empty results.
 */
public record RetentionService(CommandRunner runner, QueryRunner queries) {

  /** Lists the records that have expired or are on hold. */
  public Optional<RetentionView.Listed> list(TenantUser who) {
    return queries.find(
        who,
        ReadKind.CASE,
        request ->
            records(request)
                .map(retentionQueries -> new RetentionListBuilder(retentionQueries).all()));
  }

  /** Returns the retention status of one record. Viewing a case is recorded in the access log. */
  public Optional<RetentionView> view(TenantUser who, RetainedRecordId of) {
    if (of instanceof RetainedRecordId.Meeting meeting) {
      return queries.find(
          who,
          ReadKind.MEETING,
          request -> records(request).flatMap(retentionQueries -> retentionQueries.view(meeting)));
    }
    if (of instanceof RetainedRecordId.Person person) {
      return queries.find(
          who,
          ReadKind.PEOPLE,
          request -> records(request).flatMap(retentionQueries -> retentionQueries.view(person)));
    }
    return queries.ofCase(
        who,
        ReadKind.CASE,
        of.subject(),
        (request, opened) ->
            records(request).map(retentionQueries -> retentionQueries.view(opened)));
  }

  private static Optional<RetentionQueries> records(RequestContext request) {
    return request.caller().runs() ? Optional.of(new RetentionQueries(request)) : Optional.empty();
  }

  /** Places a hold on a record, lifts the hold or erases the record. */
  public Outcome<RetentionView> execute(
      TenantUser who, RetainedRecordId of, RetentionCommand command, CommandOptions terms) {
    return runner.write(
        who,
        command,
        terms,
        Optional.of(of.subject()),
        change -> new CommandRunner.Written<>(execute(change, of, command), "retention"),
        where ->
            view(who, of)
                .<Outcome<RetentionView>>map(Outcome.Done::new)
                .orElseGet(() -> new Outcome.NotFound<>("record")));
  }

  private static RetentionView execute(
      CommandContext change, RetainedRecordId of, Command command) {
    if (of instanceof RetainedRecordId.Meeting meeting) {
      return onMeeting(change, meeting, command);
    }
    return of instanceof RetainedRecordId.Person person
        ? onPerson(change, person, command)
        : onCase(change, of.subject(), command);
  }

  private static RetentionView onCase(CommandContext change, String reference, Command command) {
    RetentionQueries records = new RetentionQueries(change.request());
    CaseCommandHandler cases = new CaseCommandHandler(change);
    RequestContext.OpenedCase opened = cases.find(reference);
    Optional<JournalEvent> hold = hold(command, Optional.empty(), Optional.empty());
    if (hold.isPresent()) {
      cases.append(opened.row(), opened.journal(), List.of(hold.get()));
    } else {
      erase(cases, records, opened);
    }
    RetentionView now = records.view(cases.find(reference));
    change
        .tx()
        .cases()
        .updateRetention(
            change.partnership(),
            opened.row().id(),
            now.row().held().isPresent(),
            now.row().erased().isPresent());
    return now;
  }

  private static void erase(
      CaseCommandHandler cases, RetentionQueries records, RequestContext.OpenedCase opened) {
    if (cases.change().caller().runs()) {
      List<Reason> against = records.view(opened).against();
      if (!against.isEmpty()) {
        throw new RollbackException(new Outcome.Refused<>(against));
      }
    }
    cases.erase(opened.row(), opened.journal(), RetentionQueries.erasure(records.status(opened)));
    for (RetentionQueries.CaseNotes notes : records.notes(opened.row())) {
      new BodyJournal(cases.change(), notes.body()).erase(List.of(notes.erasure()));
    }
  }

  private static RetentionView onMeeting(
      CommandContext change, RetainedRecordId.Meeting of, Command command) {
    RetentionQueries records = new RetentionQueries(change.request());
    List<JournalEntry> entries =
        records
            .entries(of)
            .orElseThrow(() -> new RollbackException(new Outcome.NotFound<>("meeting")));
    BodyJournal journal = new BodyJournal(change, of.body());
    Optional<JournalEvent> hold = hold(command, Optional.of(of.meeting()), Optional.empty());
    if (hold.isPresent()) {
      journal.add(of.meeting(), hold.get());
    } else {
      journal.erase(
          RetentionQueries.erasure(RetentionStatus.of(of.meeting(), entries, records.retention())));
      for (String part : records.drafts(of, entries)) {
        change
            .tx()
            .repository(DraftMinutesRepository.class)
            .remove(change.partnership(), of.body(), of.meeting(), part);
      }
    }
    return records.view(of).orElseThrow();
  }

  private static RetentionView onPerson(
      CommandContext change, RetainedRecordId.Person of, Command command) {
    RetentionQueries records = new RetentionQueries(change.request());
    RetentionStatus retentionStatus =
        records
            .people()
            .retentionStatus(of.person(), records.retention())
            .filter(known -> change.caller().runs())
            .orElseThrow(() -> new RollbackException(new Outcome.NotFound<>("person")));
    PartnershipJournal own = PartnershipJournal.of(change.request());
    Optional<JournalEvent> hold = hold(command, Optional.empty(), Optional.of(of.person()));
    if (hold.isPresent()) {
      own.append(
          own.journal(), change.proposal(List.of(hold.get())), false, change.caller().framework());
    } else {
      own.erase(
          own.journal(),
          change.proposal(RetentionQueries.erasure(retentionStatus)),
          change.caller().framework());
      change.data().invalidateNames();
    }
    return records.view(of).orElseThrow();
  }

  private static Optional<JournalEvent> hold(
      Command command, Optional<String> meeting, Optional<PersonId> person) {
    if (command instanceof RetentionCommand.PlaceHold placeHold) {
      return Optional.of(
          new RetentionEvent.HoldPlaced(meeting, person, reason(placeHold.reason())));
    }
    return command instanceof RetentionCommand.LiftHold liftHold
        ? Optional.of(new RetentionEvent.HoldLifted(meeting, person, reason(liftHold.reason())))
        : Optional.empty();
  }

  private static Map<String, Value> reason(String text) {
    return Map.of(RetentionEvent.REASON, new Value.Text(text));
  }
}
