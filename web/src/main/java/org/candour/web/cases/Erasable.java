package org.candour.web.cases;

import org.candour.casework.cases.CaseView;
import org.candour.casework.request.Caller;
import org.candour.criteria.Value;
import org.candour.journal.Entry;
import org.candour.web.shared.Addresses;
import org.jspecify.annotations.Nullable;

/** Determines which values of a journal entry can be erased, and by whom. */
public final class Erasable {
  private Erasable() {}

  /** Whether the caller is in the business unit and the entry still holds personal data. */
  public static boolean by(Caller caller, Entry entry) {
    return caller.runs() && entry.what().answers().values().stream().anyMatch(Erasable::is);
  }

  /** Whether the value is personal data that has not been erased. */
  public static boolean is(@Nullable Value value) {
    return value instanceof Value.Personal personal
        && !(personal.content() instanceof Value.Erased);
  }

  /** Returns the URL of the erasure form, or empty if the caller cannot erase anything. */
  static String href(Caller caller, CaseView view, Entry entry) {
    return by(caller, entry)
        ? CaseHead.address(caller, view.reference())
            + Addresses.of("history", Long.toString(entry.place()), "erase")
        : "";
  }
}
