package org.candour.web.assurance.scrutiny;

import java.util.ArrayList;
import java.util.List;
import org.candour.application.assurance.scrutiny.Verdicts;

/**
 * The auditor's views in one partnership, as shares of its sample.
 *
 * @param description the picture's text alternative
 */
public record VerdictBar(String name, String caption, String description, List<Segment> segments) {

  /** Part of the bar. Its positions are percentages of the width. */
  public record Segment(long start, long width, int count, String fill, String ink) {
    public long middle() {
      return start + width / 2;
    }
  }

  static VerdictBar of(String name, Verdicts verdicts, long total) {
    List<Segment> segments = new ArrayList<>();
    int disagreeFrom = verdicts.agree() + verdicts.partly();
    segments.add(segment(0, verdicts.agree(), total, "f-navy", "f-white"));
    segments.add(segment(verdicts.agree(), verdicts.partly(), total, "f-sky", "f-ink"));
    segments.add(segment(disagreeFrom, verdicts.disagree(), total, "f-red", "f-white"));
    segments.removeIf(segment -> segment.count() == 0);
    return new VerdictBar(
        name,
        verdicts.total() + (verdicts.total() < total ? " of " + total : "") + " audited",
        "Agree "
            + verdicts.agree()
            + ", partly agree "
            + verdicts.partly()
            + ", disagree "
            + verdicts.disagree(),
        segments);
  }

  private static Segment segment(int before, int count, long total, String fill, String ink) {
    long start = percent(before, total);
    return new Segment(start, percent(before + count, total) - start, count, fill, ink);
  }

  private static long percent(int part, long total) {
    return Math.round(100.0 * part / Math.max(1, total));
  }
}
