package org.candour.engine.assessment;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.time.EventTime;
import org.candour.engine.family.Deaths;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** When each subject's death entered the record of a case. */
public final class DeathHistory {
  /**
   * The death of someone who was already a subject.
   *
   * @param before their facts until it was recorded
   */
  record LaterDeath(String subject, long sequence, EventTime known, Facts before) {
    /** Whether a notice is dated before this death was known, whichever was recorded first. */
    boolean follows(KnownEntry notice) {
      return known.day().isAfter(notice.happened().day());
    }
  }

  private final CaseJournalIndex index;
  private final List<LaterDeath> deaths = new ArrayList<>();
  private final Map<Long, Map<String, Facts>> subjectsByEntry = new HashMap<>();
  private final Map<Long, Family> familyByEntry = new HashMap<>();

  DeathHistory(CaseJournalIndex index) {
    this.index = index;
    List<KnownEntry> entries = index.journal().active().filter(this::saysWhetherDied).toList();
    if (entries.stream().noneMatch(this::mayBeLater)) {
      return;
    }
    Set<String> onceAlive = new HashSet<>();
    Set<String> onceDead = new HashSet<>();
    for (KnownEntry entry : entries) {
      if (entry.event() instanceof FamilyEvent.FamilyMemberChanged change) {
        readDetails(change.member(), entry);
      }
      // Answering the question for the first time, or restoring the answer, is not a new event.
      subjectsBefore(entry.sequence() + 1)
          .forEach(
              (subject, own) -> {
                if (Deaths.saysAlive(own)) {
                  onceAlive.add(subject);
                } else if (own.isYes(Meaning.SUBJECT_DIED)
                    && onceDead.add(subject)
                    && onceAlive.contains(subject)) {
                  add(subject, entry);
                }
              });
    }
  }

  /**
   * Whether an answer about present safety was given, or last corrected, before a subject's death
   * was known. No paper may then state it as current.
   *
   * @param sequence the entry that holds the answer; 0 for a fact of the case
   */
  public static boolean overtakes(
      Journal journal, FrameworkHistory frameworks, Field question, long sequence) {
    if (question.meaning() != Meaning.PRESENT_SAFETY) {
      return false;
    }
    CaseJournalIndex index = new CaseJournalIndex(journal, frameworks);
    long place = sequence == 0 ? index.sequenceOf(question.id()) : sequence;
    return journal
        .active()
        .filter(
            entry ->
                entry.sequence() == place
                    || (entry.event() instanceof CorrectionEvent.Corrected correction
                        && correction.sequence() == place
                        && correction.field().equals(question.id())))
        .reduce((earlier, later) -> later)
        .filter(index.deaths()::diedSince)
        .isPresent();
  }

  /** A referral can be received before a death, and added to the case after it. */
  private boolean diedSince(KnownEntry entry) {
    EventTime given =
        entry.event() instanceof FurtherReferralEvent.ReferralAdded added
            ? added.received()
            : entry.happened();
    return subjectsBefore(Long.MAX_VALUE).keySet().stream()
        .filter(subject -> hadDied(subject, Long.MAX_VALUE))
        .anyMatch(
            subject ->
                (!hadDied(subject, index.after(entry)) && !hadAlreadyDied(subject, entry, given))
                    || laterDeath(subject, Long.MAX_VALUE)
                        .filter(death -> death.known().start().isAfter(given.last()))
                        .isPresent());
  }

  /** Someone can join a case, or have their death recorded, long after they died. */
  private boolean hadAlreadyDied(String subject, KnownEntry entry, EventTime given) {
    Optional<Value> diedOn =
        Optional.ofNullable(subjectsBefore(Long.MAX_VALUE).get(subject))
            .flatMap(own -> own.dateOf(Meaning.SUBJECT_DEATH));
    return laterDeath(subject, Long.MAX_VALUE).isEmpty()
        && (index
                .familyBefore(index.after(entry))
                .member(subject)
                .filter(FamilyMember::hasDied)
                .isPresent()
            || diedOn
                .flatMap(Value::knownDay)
                .filter(day -> day.last().isBefore(given.day()))
                .isPresent());
  }

  /**
   * Returns the dates of a subject that are later than a notice, if they joined the case after its
   * referral. Those that were given for a later death are left out.
   */
  Set<String> datesAfter(KnownEntry notice, String subject) {
    if (index.subjectSince(subject) == 1
        || index.reviews().stream()
            .limit(1)
            .allMatch(first -> index.subjectSince(subject) <= index.after(first.opening()))) {
      return Set.of();
    }
    Facts own =
        laterDeath(subject, Long.MAX_VALUE)
            .map(LaterDeath::before)
            .orElseGet(() -> subjectsBefore(Long.MAX_VALUE).getOrDefault(subject, Facts.none()));
    return own.values().keySet().stream()
        .filter(
            id ->
                own.of(id)
                    .moment()
                    .filter(when -> when.day().isAfter(notice.happened().day()))
                    .isPresent())
        .collect(Collectors.toSet());
  }

  private boolean saysWhetherDied(KnownEntry entry) {
    Map<String, Value> facts =
        entry.event() instanceof FamilyEvent.SubjectRecorded
            ? entry.event().answers()
            : index.factsSetBy(entry.sequence());
    return Deaths.isRecordedBy(entry.event())
        || (!facts.isEmpty()
            && facts.keySet().stream()
                .anyMatch(id -> index.facts().meanings().of(id) == Meaning.SUBJECT_DIED));
  }

  private boolean mayBeLater(KnownEntry entry) {
    return entry.event() instanceof FamilyEvent change
        ? entry.sequence() >= index.subjectSince(change.member())
        : index.reviews().stream()
            .anyMatch(review -> review.opening().sequence() < entry.sequence());
  }

  /** Reporting a recorded death again corrects when it became known. */
  private void readDetails(String member, KnownEntry entry) {
    if (!hadDied(member, entry.sequence())) {
      add(member, entry);
    } else if (entry.entry().metadata().basis() == EntryBasis.REPORT
        && entry.event().answers().containsKey(FamilyFields.STATUS)) {
      laterDeath(member, entry.sequence())
          .ifPresent(
              death ->
                  deaths.add(
                      new LaterDeath(member, death.sequence(), entry.happened(), death.before())));
    }
  }

  private void add(String member, KnownEntry entry) {
    Facts before = subjectsBefore(entry.sequence()).get(member);
    if (before != null) {
      deaths.add(new LaterDeath(member, entry.sequence(), entry.happened(), before));
    }
  }

  /** Whether a later death was ever recorded, even if it has been withdrawn. */
  boolean hasLaterDeaths() {
    return !deaths.isEmpty();
  }

  /** Returns a subject's later death, if it was on record before an entry. */
  Optional<LaterDeath> laterDeath(String subject, long before) {
    return deaths.stream()
        .filter(death -> death.subject().equals(subject) && death.sequence() < before)
        .reduce((earlier, later) -> later)
        .filter(death -> hadDied(subject, before));
  }

  boolean hadDied(String subject, long before) {
    Facts own = subjectsBefore(before).get(subject);
    return own != null
        && Deaths.hasDied(subject, own, familyByEntry.computeIfAbsent(before, index::familyBefore));
  }

  Map<String, Facts> subjectsBefore(long sequence) {
    return subjectsByEntry.computeIfAbsent(
        sequence, before -> index.factsBefore(before).bySubject());
  }
}
