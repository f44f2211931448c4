package org.candour.application.common.disclosure;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.journal.BusinessEvent.ItemChanged;
import org.candour.domain.journal.BusinessEvent.ItemRaised;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.engine.meetings.BusinessItem;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** Reads which entries of a body's journal give an item of business its title and summary. */
final class ItemWordings {
  private record Wording(String item, BusinessItem.Details details) {}

  private ItemWordings() {}

  /** Returns the entries whose wording a later entry has replaced. */
  static List<JournalEntry> replacedIn(Journal journal) {
    Map<String, JournalEntry> latest = new HashMap<>();
    List<JournalEntry> replaced = new ArrayList<>();
    for (JournalEntry entry : journal.active().map(KnownEntry::entry).toList()) {
      wordingOf(entry.event())
          .map(wording -> latest.put(wording.item(), entry))
          .ifPresent(replaced::add);
    }
    return replaced;
  }

  /** Whether an entry has the wording with which an item is shown. */
  static boolean isWordingOf(BusinessItem item, JournalEntry entry) {
    return wordingOf(entry.event()).equals(Optional.of(new Wording(item.id(), item.details())));
  }

  private static Optional<Wording> wordingOf(JournalEvent event) {
    if (event instanceof ItemRaised raised) {
      return Optional.of(
          new Wording(
              raised.item(),
              BusinessItem.Details.of(raised, raised.business(), raised.inPublic())));
    }
    return event instanceof ItemChanged changed
        ? Optional.of(
            new Wording(
                changed.item(),
                BusinessItem.Details.of(changed, changed.business(), changed.inPublic())))
        : Optional.empty();
  }
}
