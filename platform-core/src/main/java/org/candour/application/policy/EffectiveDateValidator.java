package org.candour.application.policy;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.application.store.policy.DraftRow;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;

/** Checks that a draft's effective date is consistent with the other versions. */
record EffectiveDateValidator(DraftQueries desk) {
  /**
   * Refuses a date on which the draft would silently revert the preceding version's changes, or
   * bring forward those of a later version.
   */
  Optional<Reason> validate(DraftRow draft, LocalDate from) {
    FrameworkHistory history = desk.request().data().history();
    int base = desk.base(draft);
    Optional<Framework> later =
        history.version(base).filter(framework -> !framework.inForceFrom().isBefore(from));
    return history
        .on(from.minusDays(1))
        .filter(before -> before.version() != base)
        .map(
            before ->
                later.map(framework -> early(framework, before)).orElseGet(() -> lacks(before)));
  }

  private static Reason lacks(Framework before) {
    return Reason.integrity(
            "from",
            "Until then version "
                + before.version()
                + " holds, from "
                + LondonTime.format(before.inForceFrom())
                + ", and this draft does not have its changes.")
        .withRemedy("Bring the draft up to date first, or choose another day.");
  }

  private static Reason early(Framework later, Framework before) {
    return Reason.integrity(
            "from",
            "This draft has the changes of version "
                + later.version()
                + ", which takes effect on "
                + LondonTime.format(later.inForceFrom())
                + ".")
        .withRemedy(
            "Choose a later day. If yours cannot wait, set this draft aside and begin one with"
                + " version "
                + before.version()
                + ".");
  }
}
