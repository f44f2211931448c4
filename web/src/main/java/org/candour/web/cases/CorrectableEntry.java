package org.candour.web.cases;

import java.util.Set;
import org.candour.casework.cases.CaseView;
import org.candour.casework.request.Caller;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.Corrected;
import org.candour.web.shared.Addresses;
import org.candour.wording.CorrectedEntry;

/** Who may correct an entry, and where. */
public record CorrectableEntry(CaseView view, Entry entry) {
  /** What says nothing of its own that could be wrong. */
  private static final Set<Class<?>> NOTHING_TO_CORRECT =
      Set.of(
          Corrected.class,
          Happening.ValuesErased.class,
          Happening.HoldPlaced.class,
          Happening.HoldLifted.class,
          Happening.RetentionEnded.class,
          Happening.GoesByVersion.class,
          Happening.AttendanceCorrected.class,
          Happening.CaseOpened.class);

  /** The entry as it stands now. */
  public CorrectedEntry corrected() {
    return new CorrectedEntry(entry, view.history());
  }

  /**
   * Whether this person may correct it: who recorded it, or the business unit; of a scrutineer's
   * note only the scrutineer, and of an answer to a decision only who gave it.
   */
  public boolean mayBeCorrectedBy(Caller caller) {
    boolean own = entry.stamp().by().person().equals(caller.who().person());
    return !NOTHING_TO_CORRECT.contains(entry.what().getClass())
        && !corrected().withdrawn()
        && view.erased().isEmpty()
        && (entry.what() instanceof Happening.ScrutinyNoted
            ? own && caller.scrutinises()
            : own || (caller.runs() && !view.answered().contains(entry.place())));
  }

  /** Whether it may be withdrawn: the opening of a review may not. */
  public boolean mayBeWithdrawn() {
    return !(entry.what() instanceof Happening.ReviewOpened);
  }

  /** Where it is corrected. */
  String href(Caller caller) {
    return CaseHead.address(caller, view.reference())
        + Addresses.of("history", Long.toString(entry.place()), "correct");
  }
}
