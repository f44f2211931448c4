package org.candour.casework.record;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.casework.journal.ErasedValues;
import org.candour.casework.journal.JournalWriter;
import org.candour.casework.people.FirstPeople;
import org.candour.casework.people.PartnershipJournal;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.store.CaseOpenings;
import org.candour.casework.store.Ids;
import org.candour.casework.store.Store;
import org.candour.casework.store.StoredEntry;
import org.candour.criteria.Value;
import org.candour.engine.Engine;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.retention.RetentionStanding;
import org.candour.framework.Framework;
import org.candour.framework.History;
import org.candour.journal.Basis;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.DatabaseRestored;
import org.candour.journal.Happening.Erasure;
import org.candour.journal.Happening.RetentionEnded;
import org.candour.journal.Happening.ValuesErased;
import org.candour.journal.Stamp;
import org.candour.journal.Subject;
import org.candour.journal.Verdict;
import org.candour.tenancy.PartnershipId;
import org.candour.time.At;
import org.candour.time.Civil;

/**
 * Entries that the service writes itself: that its database was restored, and erasures that
 * complete a user's earlier decision. They are not validated, because that decision already was.
 */
record OwnEntries(PartnershipId p, Store.Tx tx, PartnershipData data, Instant now) {
  private static final String AGAIN =
      "This had been erased. The database was then restored from a backup in which it still was.";

  /**
   * Records the restore and any lost history in the partnership's journal, unless already recorded.
   * Every restore gets at least one entry.
   */
  void say(DatabaseRestored restored, List<DatabaseRestored> lost) {
    PartnershipData.Journal own = partnership().journal();
    List<DatabaseRestored> said =
        own.entries().stream()
            .map(Entry::what)
            .filter(DatabaseRestored.class::isInstance)
            .map(DatabaseRestored.class::cast)
            .toList();
    List<Happening> anew = new ArrayList<>();
    for (DatabaseRestored one : lost) {
      if (said.stream().noneMatch(other -> same(one, other))) {
        anew.add(one);
      }
    }
    if (anew.isEmpty()
        && said.stream().noneMatch(other -> other.restore().equals(restored.restore()))) {
      anew.add(restored);
    }
    if (!anew.isEmpty()) {
      append(Subject.ofPartnership(p.value()), Ids.ofPartnership(p), own, anew);
    }
  }

  private static boolean same(DatabaseRestored one, DatabaseRestored other) {
    return one.kept() == other.kept() && one.hash().equals(other.hash());
  }

  /** Erases those of the given values that are present. Returns true if there were any. */
  boolean eraseAgain(String id, Set<String> values) {
    return erase(id, values, Map.of("reason", new Value.Text(AGAIN)));
  }

  /** The same with another reason, or with none. */
  boolean erase(String id, Set<String> values, Map<String, Value> reason) {
    List<StoredEntry> stored = tx.journals().newest(p, id, 1, 0);
    if (stored.isEmpty()) {
      return false; // the journal was created after the backup
    }
    String kind = stored.get(0).subjectKind().toUpperCase(Locale.ROOT);
    Subject subject = new Subject(Subject.Kind.valueOf(kind), id);
    PartnershipData.Journal before = data.journal(subject, id);
    List<Erasure> there =
        before.entries().stream().flatMap(e -> there(e, values).stream()).toList();
    if (there.isEmpty()) {
      return false;
    }
    ValuesErased what = new ValuesErased(there, reason);
    boolean whole = subject.kind() == Subject.Kind.CASE && wasPastItsTime(id, before, values);
    List<Happening> events =
        whole
            ? List.of(new RetentionEnded(Optional.empty(), Optional.empty()), what)
            : List.of(what);
    append(subject, id, before, events);
    new ErasedValues(p, tx).remove(id, before.entries(), events, now);
    if (subject.kind() == Subject.Kind.CASE) {
      derive(id, data.journal(subject, id));
      if (whole) {
        tx.cases().retain(p, id, RetentionStanding.hold(before.entries()).isPresent(), true);
      }
    } else if (subject.kind() == Subject.Kind.PARTNERSHIP) {
      partnership().erasedSince(before);
    }
    return true;
  }

  private static List<Erasure> there(Entry entry, Set<String> values) {
    return RetentionStanding.personal(entry).stream()
        .filter(one -> values.contains(one.value()))
        .toList();
  }

  /**
   * Infers whether the case was erased at the end of retention, since only the value ids are stored
   * outside the database.
   *
   * <p>Such a case must be marked as erased again, or its missing facts would put it back on work
   * lists.
   */
  private boolean wasPastItsTime(String id, PartnershipData.Journal journal, Set<String> values) {
    Assessment then = Engine.assess(data.asCaseFile(id, journal), now, now);
    RetentionStanding its = RetentionStanding.of(journal.entries(), then, framework().retention());
    return its.isPast(Civil.dayOf(now))
        && its.personal().stream().allMatch(one -> values.contains(one.value()));
  }

  /** Rebuilds the case's projections from what remains. */
  private void derive(String id, PartnershipData.Journal left) {
    CaseFile caseFile = data.asCaseFile(id, left);
    Assessment after = Engine.assess(caseFile, now, now);
    new JournalWriter(p, tx, now)
        .updateCase(
            id,
            after,
            left.head(),
            CaseOpenings.of(Engine.parties(caseFile, after), Engine.access(caseFile)),
            caseFile.calendar());
  }

  private PartnershipJournal partnership() {
    return new PartnershipJournal(p, tx, data, now);
  }

  private void append(
      Subject subject, String id, PartnershipData.Journal journal, List<Happening> what) {
    List<Entry> before = journal.entries();
    Instant last = before.isEmpty() ? now : before.get(before.size() - 1).stamp().recorded();
    Instant at = last.isAfter(now) ? last : now;
    Framework framework = framework();
    Stamp stamp =
        new Stamp(
            new At(at),
            at,
            FirstPeople.OPERATOR,
            Basis.ACT,
            framework.version(),
            data.calendar().version());
    List<Entry> entries = new ArrayList<>();
    for (Happening one : what) {
      entries.add(
          new Entry(subject, before.size() + entries.size() + 1L, stamp, one, Verdict.plain()));
    }
    new JournalWriter(p, tx, now).append(id, entries, journal.head(), framework);
  }

  /** Returns the version in force, or the first version if none is in force yet. */
  private Framework framework() {
    History history = data.history();
    return history.on(Civil.dayOf(now)).orElseGet(() -> history.versions().get(0));
  }
}
