package org.candour.engine.assessment;

import org.candour.engine.validation.KnownEntry;

/** An entry that recorded a report as sent while there was no approved one. */
public final class UnapprovedSending {
  /** What the entry is flagged with. */
  public static final String GAP = "Recorded without a signed-off or attached report.";

  private UnapprovedSending() {}

  public static boolean is(KnownEntry known) {
    return known.entry().verdict().marks().stream().anyMatch(flag -> flag.says().equals(GAP));
  }
}
