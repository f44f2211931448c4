package org.candour.application.records.erasure;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.cases.copies.SurveyComment;
import org.candour.application.common.store.minutes.MinutesTextRow;
import org.candour.application.common.store.notes.OwnNoteRow;
import org.candour.application.common.store.returns.ReturnKey;
import org.candour.domain.journal.ErasureEvent.Erasure;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.rule.Reason;

/**
 * The stored items of one scope, with the data behind each.
 *
 * @param subject the id of the scope's main journal
 * @param journal that journal's entries
 * @param groups the items that stand for several targets
 */
record Inventory(
    String title,
    String subject,
    List<JournalEntry> journal,
    List<Target> targets,
    List<StoredData.Item> groups,
    Optional<Reason> hold) {

  Inventory(String title, String subject, List<JournalEntry> journal, List<Target> targets) {
    this(title, subject, journal, targets, List.of(), Optional.empty());
  }

  /** An item and the data that erasing it removes. */
  sealed interface Target {
    StoredData.Item item();
  }

  /** Personal values of one journal entry. */
  record Values(StoredData.Item item, JournalSubject journal, List<Erasure> values)
      implements Target {}

  /**
   * An agency's draft return.
   *
   * @param noticeField the text question that tells the agency of the erasure
   */
  record DraftReturn(StoredData.Item item, ReturnKey draft, Optional<String> noticeField)
      implements Target {}

  /** All private notes on a case. Listing them one by one would reveal who keeps notes. */
  record PrivateNotes(StoredData.Item item, List<OwnNoteRow> notes) implements Target {}

  /** One part of draft minutes, and the case that it is about, if any. */
  record DraftMinutes(StoredData.Item item, MinutesTextRow row, Optional<String> caseId)
      implements Target {}

  /** The comments in the surveys of a course. */
  record SurveyComments(StoredData.Item item, List<SurveyComment> comments) implements Target {}

  StoredData view() {
    return new StoredData(
        title, Stream.concat(groups.stream(), targets.stream().map(Target::item)).toList(), hold);
  }

  List<Target> select(Set<String> ids) {
    Set<StoredData.Item> chosen = Set.copyOf(view().select(ids).items());
    return targets.stream().filter(target -> chosen.contains(target.item())).toList();
  }
}
