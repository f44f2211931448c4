package org.candour.casework.callbacks;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.casework.request.Change;
import org.candour.casework.store.Ids;
import org.candour.casework.store.changes.CallbackRow;
import org.candour.casework.store.mail.OutboxRow;
import org.candour.engine.Engine;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.CaseFile;
import org.candour.journal.ChangeKind;
import org.candour.journal.Entry;

/**
 * Enqueues webhook messages for a case change in the same transaction as the change (transactional
 * outbox). A webhook is notified only of entries that the user who registered it may see.
 *
 * @param after the assessment of the case after the change
 */
public record ProgramsToTell(Change change, String caseId, CaseFile caseFile, Assessment after) {

  /**
   * Enqueues the messages.
   *
   * @param entries the entries just appended together at the end of the journal
   */
  public void tell(List<Entry> entries) {
    List<OutboxRow> rows =
        change.data().callbacks().stream().flatMap(its -> rows(its, entries)).toList();
    if (!rows.isEmpty()) {
      change.tx().outbox().put(change.partnership(), rows);
    }
  }

  private Stream<OutboxRow> rows(CallbackRow its, List<Entry> entries) {
    if (!Engine.opens(caseFile, after, its.person()).open()) {
      return Stream.empty();
    }
    Set<Long> seen =
        Engine.seen(caseFile, after, its.person()).journal().stream()
            .map(Entry::place)
            .collect(Collectors.toSet());
    List<Entry> told = entries.stream().filter(entry -> seen.contains(entry.place())).toList();
    return ChangeKind.of(told.stream().map(Entry::what).toList()).stream()
        .map(ChangeKind::code)
        .filter(its.kinds()::contains)
        .map(kind -> row(its, kind, told.get(told.size() - 1)));
  }

  /**
   * Derives the message id from the entry's recorded time, so that the ids of one case sort in
   * journal order.
   */
  private OutboxRow row(CallbackRow its, String kind, Entry entry) {
    Instant recorded = entry.stamp().recorded();
    return OutboxRow.of(
            Ids.next(recorded),
            its.person(),
            kind,
            caseId,
            "",
            Long.toString(entry.place()),
            change.now())
        .toProgram(its.id());
  }
}
