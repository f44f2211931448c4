package org.candour.casework.store.opening;

import org.candour.tenancy.PartnershipId;

/**
 * The naming convention for sandbox ids, which lets a sandbox be recognised without a database
 * query.
 */
public final class SandboxId {
  private static final String MARK = "-sandbox";
  private static final int LONGEST = 40;

  private SandboxId() {}

  /** Returns whether this is a sandbox id. No other partnership has an id of this form. */
  public static boolean is(PartnershipId p) {
    return p.value().matches(".+" + MARK + "(-[0-9]+)?");
  }

  /**
   * Alters a proposed id so that it cannot be mistaken for a sandbox id, even with a number
   * appended.
   */
  public static String unlike(String words) {
    return words.replaceFirst(MARK + "$", MARK.substring(1));
  }

  /** Returns the id of a partnership's sandbox with this number. */
  public static PartnershipId of(PartnershipId whose, int number) {
    String end = MARK + (number == 1 ? "" : "-" + number);
    String begins = whose.value();
    return new PartnershipId(
        begins.substring(0, Math.min(begins.length(), LONGEST - end.length())) + end);
  }
}
