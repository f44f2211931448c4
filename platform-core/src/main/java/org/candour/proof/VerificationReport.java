package org.candour.proof;

import java.util.List;

/**
 * The result of an integrity check.
 *
 * @param of what was checked
 * @param found the checks that passed, as sentences
 * @param faults the violations, earliest first
 * @param notes further information for the reader
 */
public record VerificationReport(
    String of, List<String> found, List<IntegrityViolation> faults, List<String> notes) {
  public VerificationReport {
    found = List.copyOf(found);
    faults = List.copyOf(faults);
    notes = List.copyOf(notes);
  }

  /** Returns whether no violation was found. */
  public boolean isIntact() {
    return faults.isEmpty();
  }

  /** Formats the report as lines of text. */
  public List<String> lines() {
    List<String> lines = new java.util.ArrayList<>();
    lines.add(of + (isIntact() ? ": intact." : ": NOT INTACT."));
    if (!isIntact()) {
      lines.add("  First violation: " + faults.get(0).line());
      faults.stream().skip(1).forEach(f -> lines.add("  Also: " + f.line()));
    }
    found.forEach(f -> lines.add("  " + f));
    notes.forEach(n -> lines.add("  Note: " + n));
    return lines;
  }
}
