package org.candour.application.common.disclosure;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.referral.ReferralSource;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.disclosure.DisclosureRepository;
import org.candour.domain.journal.DisclosureEvent.MatchesConfirmed;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * Finds the items of business that give an address which was hidden after they were saved. Each
 * becomes one of the {@link UncheckedEntries}, and a task for the business unit. {@link
 * EarlierMatters} searches audits and registers at the same time.
 */
public record EarlierItems(ReferralSource in) {
  /** Follows a change in what a case protects. */
  public void follow(String caseId, RestrictedWords before, RestrictedWords after) {
    RestrictedWords addresses = after.onlyAddresses();
    if (addresses.isEmpty() || addresses.equals(before.onlyAddresses())) {
      return;
    }
    in.data().history().versions().stream()
        .flatMap(version -> version.bodies().keySet().stream())
        .distinct()
        .forEach(body -> refer(body, caseId, addresses));
    new EarlierMatters(in).refer(caseId, addresses.placesAcrossCases());
  }

  private void refer(String body, String caseId, RestrictedWords addresses) {
    Journal journal = in.data().bodyJournal(body).entries();
    RestrictedWords places = addresses.placesAcrossCases();
    RestrictedWords anyPart = addresses.acrossCases();
    Set<Long> replaced =
        ItemWordings.replacedIn(journal).stream()
            .map(JournalEntry::sequence)
            .collect(Collectors.toSet());
    Set<Long> confirmed =
        journal
            .active(MatchesConfirmed.class)
            .flatMap(confirmation -> confirmation.entries().stream())
            .collect(Collectors.toSet());
    for (JournalEntry entry : journal.active().map(KnownEntry::entry).toList()) {
      if (UncheckedEntries.itemWithTextOf(entry).isPresent()
          && !replaced.contains(entry.sequence())) {
        // A reason can keep a single word, which may be a coincidence.
        RestrictedWords sought = confirmed.contains(entry.sequence()) ? places : anyPart;
        List<String> texts = RestrictedWords.textsOf(entry, field -> true);
        if (texts.stream().anyMatch(text -> !sought.in(text).isEmpty())) {
          in.tx()
              .repository(DisclosureRepository.class)
              .add(
                  in.partnership(),
                  new DisclosureRepository.Task(
                      Ids.ofBody(body), entry.sequence(), caseId, body, ""));
        }
      }
    }
  }
}
