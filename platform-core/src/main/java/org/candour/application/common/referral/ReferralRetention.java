package org.candour.application.common.referral;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.referral.PublicReferralRow;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.PublicReferralEvent;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;
import org.candour.engine.retention.RetentionStatus;

/** Gives a referral the retention of a case without a review, which ended when it was declined. */
public record ReferralRetention(RequestContext request) {
  public RetentionStatus status(PublicReferralRow row) {
    return new RetentionStatus(
        Optional.empty(),
        Optional.empty(),
        row.decided()
            .filter(decided -> row.state() == PublicReferralRow.State.DECLINED)
            .map(decided -> LondonTime.dayOf(decided.at())),
        request.framework().retention().ofCase(List.of()),
        hold(ReferralSource.of(request), row),
        Optional.empty(),
        List.of());
  }

  public boolean isDue(PublicReferralRow row) {
    return !row.held() && status(row).isExpired(request.today());
  }

  /** Returns the entry of the hold in force, as a case would have it. */
  static Optional<JournalEntry> hold(ReferralSource in, PublicReferralRow row) {
    if (!row.held()) {
      return Optional.empty();
    }
    return in.journal().entries().stream()
        .filter(
            entry ->
                entry.event() instanceof PublicReferralEvent.PublicReferralHandled handled
                    && handled.reference().equals(row.reference())
                    && handled.handling() == PublicReferralEvent.Handling.HOLD_PLACED)
        .reduce((earlier, later) -> later)
        .map(
            entry ->
                entry.withEvent(
                    new RetentionEvent.HoldPlaced(
                        Optional.empty(), Optional.empty(), entry.event().answers())));
  }

  Optional<Reason> erasureRefusal(PublicReferralRow row) {
    if (row.held()) {
      return Optional.of(
          Reason.integrity(
              "referral",
              "This referral is under a legal hold. Lift the hold before you erase it."));
    }
    if (isDue(row)
        || row.decided().filter(decided -> decided.by().equals(request.person())).isEmpty()) {
      return Optional.empty();
    }
    String when =
        status(row).until().map(day -> " until after " + LondonTime.format(day)).orElse("");
    String remedy =
        ReferralAccess.of(request).deciders(row).size() > 1
            ? "Ask another member of the business unit to erase it."
            : "No one else in the business unit can open it. To erase it now, add another person to the business unit and ask them.";
    return Optional.of(
        Reason.integrity(
            "referral",
            "You declined this referral, so you cannot erase it" + when + ". " + remedy));
  }
}
