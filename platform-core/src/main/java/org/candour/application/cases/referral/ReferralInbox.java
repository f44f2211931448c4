package org.candour.application.cases.referral;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.referral.PublicReferralRow;

/**
 * One page of a partnership's public referrals. It holds nothing that a referrer typed.
 *
 * @param on whether the public form is on
 * @param atLimit whether no more can wait, counting those that the caller cannot open
 */
public record ReferralInbox(
    Caller caller, boolean on, Filter filter, ListRows.Page<Item> items, boolean atLimit) {
  /** Whether this is the waiting list, and so long that the form refuses further referrals. */
  public boolean isFull() {
    return on && atLimit;
  }

  public boolean canDecline() {
    return caller.canManageCases() && filter == Filter.WAITING && !items.rows().isEmpty();
  }

  /** Which referrals to list. */
  public enum Filter {
    WAITING,
    ACCEPTED,
    /** Includes those that have since been erased. */
    DECLINED,
    /** Past their retention period, and not on hold. */
    DUE,
    HELD;

    public String code() {
      return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<Filter> of(String code) {
      return Arrays.stream(values()).filter(filter -> filter.code().equals(code)).findFirst();
    }
  }

  /**
   * A referral in the list.
   *
   * @param keptUntil the last day of a declined referral's retention period, if the policy sets one
   */
  public record Item(
      PublicReferralRow row,
      String typeName,
      Optional<String> decidedBy,
      Optional<LocalDate> keptUntil) {}
}
