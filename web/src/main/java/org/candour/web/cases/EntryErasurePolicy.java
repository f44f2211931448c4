package org.candour.web.cases;

import org.candour.application.common.request.Caller;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.jspecify.annotations.Nullable;

/** Determines which values of a journal entry can be erased, and by whom. */
public final class EntryErasurePolicy {
  private EntryErasurePolicy() {}

  /** Whether the caller is in the business unit and the entry still holds personal data. */
  public static boolean canErase(Caller caller, JournalEntry entry) {
    return caller.canErase()
        && entry.event().answers().values().stream().anyMatch(EntryErasurePolicy::isErasable);
  }

  /** Whether the value is personal data that has not been erased. */
  public static boolean isErasable(@Nullable Value value) {
    return value instanceof Value.Personal personal
        && !(personal.content() instanceof Value.Erased);
  }
}
