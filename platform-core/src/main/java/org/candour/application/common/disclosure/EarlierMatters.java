package org.candour.application.common.disclosure;

import java.util.List;
import java.util.Set;
import org.candour.application.common.referral.ReferralSource;
import org.candour.application.common.request.CaseLoader;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.disclosure.DisclosureRepository;
import org.candour.application.common.store.matters.MatterRepository;
import org.candour.application.common.words.Clues;
import org.candour.domain.criteria.SearchNormaliser;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.access.EventTraits;
import org.candour.engine.access.Reach;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.validation.KnownEntry;

/**
 * Finds the text in audits, registers and other matters that gives a house, postcode or street
 * which was hidden after it was saved. Each such entry becomes a task for the business unit.
 */
record EarlierMatters(ReferralSource in) {
  private static final Set<Reach> UNSHARED = Set.of(Reach.NO_TEXT, Reach.CONFINED, Reach.RELEASED);

  void refer(String caseId, RestrictedWords places) {
    if (places.isEmpty()) {
      return;
    }
    CaseLoader cases = in.data().cases();
    Clues clues = Clues.toAnyText(places.places().stream().map(SearchNormaliser::terms).toList());
    List<CaseRow> matters = in.tx().repository(MatterRepository.class).all(in.partnership());
    for (CaseRow matter : cases.words().mayHave(clues, matters)) {
      cases
          .peek(matter)
          .journal()
          .active()
          .map(KnownEntry::entry)
          .filter(entry -> isTyped(entry) && gives(entry, places))
          .map(
              entry -> new DisclosureRepository.Task(matter.id(), entry.sequence(), caseId, "", ""))
          .forEach(
              task -> in.tx().repository(DisclosureRepository.class).add(in.partnership(), task));
    }
  }

  private static boolean isTyped(JournalEntry entry) {
    return entry.event().attachedFile().isEmpty()
        && !UNSHARED.contains(EventTraits.of(entry.event()).reach());
  }

  private static boolean gives(JournalEntry entry, RestrictedWords places) {
    return RestrictedWords.textsOf(entry, field -> true).stream()
        .anyMatch(text -> !places.in(text).isEmpty());
  }
}
