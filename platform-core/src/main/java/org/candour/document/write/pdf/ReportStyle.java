package org.candour.document.write.pdf;

import java.util.List;
import java.util.Optional;

/**
 * Sets a paper in the style of the reports that a board reads.
 *
 * <p>With a cover, a chapter starts a new page unless it is short or half of the page would be left
 * empty. Headings stay with what follows, short tables and panels are never split, and a long table
 * repeats its header. A very long report falls back to {@link PlainPassages}, which needs less
 * memory.
 *
 * <p>Word asks before it recalculates a list of contents, so the Word file carries the PDF's page
 * numbers and breaks. {@code pdf/report.css} and {@code word/report/styles.xml} must therefore keep
 * the same sizes.
 *
 * @param subtitle follows the title, such as the period covered; may be empty
 * @param footer shown beside the number of each page
 * @param cover without one, the title heads the first page and chapters run on
 * @param header shown beside the marking on each page of a briefing; otherwise empty
 */
public record ReportStyle(String subtitle, String footer, Optional<Cover> cover, String header) {
  public ReportStyle(String subtitle, String footer, Optional<Cover> cover) {
    this(subtitle, footer, cover, "");
  }

  /**
   * A short paper for a meeting, with a plain title and smaller type. Its charts emphasise what
   * went well, and draw the other bars in red.
   */
  public static ReportStyle briefing(String header, String footer) {
    return new ReportStyle("", footer, Optional.empty(), header);
  }

  public boolean isBriefing() {
    return !header.isEmpty();
  }

  /**
   * What a cover shows besides the letterhead's name and logo, the title and the subtitle.
   *
   * @param notes the lines at its foot, such as the dates covered and whom to contact
   */
  public record Cover(String strapline, List<String> partners, List<String> notes) {
    public Cover {
      partners = List.copyOf(partners);
      notes = List.copyOf(notes);
    }
  }
}
