package org.candour.casework.policy;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.casework.store.policy.DraftRow;
import org.candour.framework.Framework;
import org.candour.framework.History;
import org.candour.rule.Reason;
import org.candour.time.Civil;

/** Checks that a draft's effective date is consistent with the other versions. */
record FirstDay(DraftDesk desk) {
  /**
   * Refuses a date on which the draft would silently revert the preceding version's changes, or
   * bring forward those of a later version.
   */
  Optional<Reason> against(DraftRow draft, LocalDate from) {
    History history = desk.request().data().history();
    int base = desk.base(draft);
    Optional<Framework> later =
        history.version(base).filter(its -> !its.inForceFrom().isBefore(from));
    return history
        .on(from.minusDays(1))
        .filter(before -> before.version() != base)
        .map(before -> later.map(one -> early(one, before)).orElseGet(() -> lacks(before)));
  }

  private static Reason lacks(Framework before) {
    return Reason.integrity(
            "from",
            "Until then version "
                + before.version()
                + " holds, from "
                + Civil.words(before.inForceFrom())
                + ", and this draft does not have its changes.")
        .toMend("Bring the draft up to date first, or choose another day.");
  }

  private static Reason early(Framework later, Framework before) {
    return Reason.integrity(
            "from",
            "This draft has the changes of version "
                + later.version()
                + ", which takes effect on "
                + Civil.words(later.inForceFrom())
                + ".")
        .toMend(
            "Choose a later day. If yours cannot wait, set this draft aside and begin one with"
                + " version "
                + before.version()
                + ".");
  }
}
