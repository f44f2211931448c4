package org.candour.document.write.pdf;

import java.util.List;
import java.util.Optional;

/**
 * How a paper opens, and what its pages say in their margins.
 *
 * <p>With a cover, a chapter starts a new page unless it is short or half of the page would be left
 * empty. Headings stay with what follows, short tables and panels are never split, and a long table
 * repeats its header. A very long report falls back to {@link PlainPassages}, which needs less
 * memory.
 *
 * <p>Word asks before it recalculates a list of contents, so the Word file carries the PDF's page
 * numbers and breaks. {@code pdf/papers.css} and {@code word/word/styles.xml} must therefore keep
 * the same sizes.
 *
 * @param subtitle follows the title, such as the period covered; may be empty
 * @param footer shown beside the number of each page
 * @param cover without one, the title heads the first page and chapters run on
 * @param header shown beside the marking, on every page that does not name its sender
 * @param draft shown with the marking on every page, such as "Draft: not signed off"; or empty
 */
public record ReportStyle(
    Kind kind, String subtitle, String footer, Optional<Cover> cover, String header, String draft) {
  /** How the text is set. */
  public enum Kind {
    /** Text has the width of the page. */
    FULL_WIDTH,
    /** Text lines up with the answers in {@link Passage.Labelled} rows. */
    MARGIN,
    /** A paper for a board, whose text has the width of the page. */
    BOARD,
    /** The same without a letterhead, as an earlier release sent it. */
    BRIEFING
  }

  public ReportStyle(String subtitle, String footer, Optional<Cover> cover) {
    this(Kind.FULL_WIDTH, subtitle, footer, cover, "", "");
  }

  /**
   * A case's report or a meeting's minutes. It opens with the title block: the letterhead's name
   * and contact line, the paper's title, and the subtitle. Every page has "Page n of m".
   *
   * @param header the partnership's name, the paper's title and its reference
   */
  public static ReportStyle paper(String subtitle, String header) {
    return new ReportStyle(Kind.MARGIN, subtitle, "", Optional.empty(), header, "");
  }

  /** As {@link #paper}, for one of figures and tables whose text has the width of the page. */
  public static ReportStyle fullWidth(String subtitle, String header) {
    return new ReportStyle(Kind.FULL_WIDTH, subtitle, "", Optional.empty(), header, "");
  }

  /** Returns the style with these words, such as "Draft: not confirmed", in every page's header. */
  public ReportStyle asDraft(String words) {
    return new ReportStyle(kind, subtitle, footer, cover, header, words);
  }

  /** As {@link #fullWidth}, for a board. */
  public static ReportStyle board(String subtitle, String header, String footer) {
    return new ReportStyle(Kind.BOARD, subtitle, footer, Optional.empty(), header, "");
  }

  /** A short paper for a meeting, with a plain title. */
  public static ReportStyle briefing(String header, String footer) {
    return new ReportStyle(Kind.BRIEFING, "", footer, Optional.empty(), header, "");
  }

  public boolean hasMargin() {
    return kind == Kind.MARGIN;
  }

  /** Whether its charts emphasise what went well, and draw the other bars in red. */
  public boolean hasRedBars() {
    return kind == Kind.BOARD || isBriefing();
  }

  public boolean isBriefing() {
    return kind == Kind.BRIEFING;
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
