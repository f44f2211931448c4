package org.candour.application.policy;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.application.common.store.policy.DraftRow;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;

/** Checks that a draft's effective date is consistent with the other versions. */
record EffectiveDateValidator(DraftQueries queries) {
  /**
   * Refuses a date on which the draft would silently revert the preceding version's changes, or
   * bring forward those of a later version.
   */
  Optional<Reason> validate(DraftRow draft, LocalDate from) {
    FrameworkHistory history = queries.request().data().history();
    int base = queries.base(draft);
    // A version that starts today replaces any other that did.
    LocalDate eve =
        from.equals(LondonTime.dayOf(queries.request().now())) ? from : from.minusDays(1);
    Optional<Framework> later =
        history.version(base).filter(framework -> framework.inForceFrom().isAfter(eve));
    return history
        .on(eve)
        .filter(before -> before.version() != base)
        .map(
            before ->
                later.map(framework -> early(framework, before)).orElseGet(() -> lacks(before)));
  }

  private static Reason lacks(Framework before) {
    return Reason.integrity(
            "from",
            "This draft does not include the changes in version "
                + before.version()
                + ", which takes effect before it, on "
                + LondonTime.format(before.inForceFrom())
                + ".")
        .withRemedy("Bring the draft up to date first, or enter a different date.");
  }

  private static Reason early(Framework later, Framework before) {
    return Reason.integrity(
            "from",
            "This draft includes the changes in version "
                + later.version()
                + ", which takes effect on "
                + LondonTime.format(later.inForceFrom())
                + ".")
        .withRemedy(
            "Enter a later date. If your change is urgent, set this draft aside and start"
                + " a new one from version "
                + before.version()
                + ".");
  }
}
