package org.candour.application.cases.family;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.engine.family.Family;
import org.candour.engine.family.SubjectFields;
import org.candour.engine.validation.FactsAnswered;

/**
 * Tells which answers in a case's journal are recorded about one of its subjects: their details,
 * their own facts, contact with them, and corrections to any of those. Facts about the incident
 * belong to the case, because the other subjects share them.
 *
 * @param member the subject's id in the family
 */
public record SubjectAnswers(CaseView view, List<JournalEntry> journal, String member) {
  /** Whether any answer of the entry is about this subject. */
  public boolean includesAny(JournalEntry entry) {
    return entry.event().answers().keySet().stream().anyMatch(field -> includes(entry, field));
  }

  public boolean includes(JournalEntry entry, String field) {
    return personOf(view, journal, entry, field).equals(Optional.of(member));
  }

  /** Returns the id of the person whom an answer is recorded about, who need not be a subject. */
  public static Optional<String> personOf(
      CaseView view, List<JournalEntry> journal, JournalEntry entry, String field) {
    JournalEvent event = entry.event();
    if (event instanceof CorrectionEvent.Corrected correction) {
      return journal.stream()
          .filter(original -> original.sequence() == correction.sequence())
          .findFirst()
          .flatMap(original -> personOf(view, journal, original, correction.field()));
    }
    if (event instanceof FamilyEvent change) {
      return Optional.of(change.member());
    }
    if (event instanceof FurtherReferralEvent.AboutPerson person) {
      return Optional.of(view.referrals().whoIs(person, view.family()));
    }
    if (event instanceof ContactEvent contact) {
      return contact.about();
    }
    return isOwnFact(view, entry, field) ? Optional.of(Family.SUBJECT) : Optional.empty();
  }

  private static boolean isOwnFact(CaseView view, JournalEntry entry, String field) {
    return view.frameworks()
        .version(entry.metadata().framework())
        .filter(
            framework ->
                entry.event() instanceof ReviewEvent.FactsRecorded
                    || FactsAnswered.in(entry.event(), framework).containsKey(field))
        .filter(framework -> new SubjectFields(framework).own().anyMatch(field::equals))
        .isPresent();
  }
}
