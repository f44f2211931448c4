package org.candour.casework.store.opening;

import org.candour.tenancy.PartnershipId;

/** How sandboxes are told from other partnerships: nobody has to ask the store of any other. */
public final class SandboxId {
  private static final String MARK = "-sandbox";
  private static final int LONGEST = 40;

  private SandboxId() {}

  /** Whether this is one. No other partnership has such an id. */
  public static boolean is(PartnershipId p) {
    return p.value().matches(".+" + MARK + "(-[0-9]+)?");
  }

  /** These words, so that they are not the id of one, with whichever number behind them. */
  public static String unlike(String words) {
    return words.replaceFirst(MARK + "$", MARK.substring(1));
  }

  /** The id of a partnership's sandbox of this number. */
  public static PartnershipId of(PartnershipId whose, int number) {
    String end = MARK + (number == 1 ? "" : "-" + number);
    String begins = whose.value();
    return new PartnershipId(
        begins.substring(0, Math.min(begins.length(), LONGEST - end.length())) + end);
  }
}
