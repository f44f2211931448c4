package org.candour.application.reporting.board;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.reporting.figures.CountedRow;

/**
 * One block of the board paper, from which both Overview and the download are laid out. It is text,
 * so that a highlight report can freeze it.
 *
 * @param note the sentences after its lines
 */
public record PaperBlock(Kind kind, String heading, List<Line> lines, String note) {
  public PaperBlock {
    lines = List.copyOf(lines);
  }

  static PaperBlock text(Kind kind, String heading, String note) {
    return new PaperBlock(kind, heading, List.of(), note);
  }

  /** What a block holds. The constants' names and the order of their columns are stored. */
  public enum Kind {
    VERDICT,
    /** One part of the printed first page. A paper without any is printed as it was sent. */
    SUMMARY,
    /** A line with no first cell continues the one before. */
    TASKS,
    OWED_ACTIONS,
    DECISIONS,
    /** Those that are new to the board. A line with no first cell continues the one before. */
    EXCEPTIONS,
    EXCEPTION_KINDS,
    LATE_RETURNS,

    TIMELINESS,
    REVIEWS,
    COMPLETED,
    METHOD,
    /** Only in reports that an earlier release froze, in place of the two lists. */
    LATE,
    /** The same, in place of {@link #COMPLETED}. */
    ACTIONS;

    public boolean isFigure() {
      return this == TIMELINESS || this == REVIEWS || this == COMPLETED || this == ACTIONS;
    }

    public List<String> columns() {
      return switch (this) {
        case VERDICT, METHOD -> List.of();
        case SUMMARY -> List.of("Reference", "When", "Subject", "Position", "Detail", "Overdue");
        case TASKS ->
            List.of("What", "From", "Reason", "Task", "Owner", "First due", "Note", "Overdue");
        case OWED_ACTIONS ->
            List.of("Action", "From", "Reason", "Status", "Owner", "First due", "Note", "Overdue");
        case COMPLETED -> List.of("Agency", "Completed", "Total");
        case LATE -> List.of("What", "From", "Owner", "First due", "Status", "Reason", "Overdue");
        case DECISIONS -> List.of("Decision", "About", "Detail");
        case EXCEPTIONS ->
            List.of(
                "Review", "Reference", "What happened", "Note", "Owner", "When", "Dates", "Late");
        case EXCEPTION_KINDS -> List.of("Exception", "Number", "Detail");
        case LATE_RETURNS -> List.of("Agency", "Late or never sent", "Returns");
        case TIMELINESS -> List.of("Timeliness", "Number");
        case REVIEWS -> List.of("Review", "Published", "Under way");
        case ACTIONS ->
            List.of(
                "Agency", "Overdue", "In progress", "Closed, not completed", "Completed", "Total");
      };
    }
  }

  /**
   * One line, with the records that it quotes or counts.
   *
   * @param path its page below the partnership's; empty if the reader cannot open it
   */
  public record Line(List<String> cells, List<CountedRow> sources, String path) {
    static Line of(List<CountedRow> sources, Object... cells) {
      return new Line(Stream.of(cells).map(Object::toString).toList(), sources, "");
    }

    Line linkedTo(Optional<String> page) {
      return new Line(cells, sources, page.orElse(""));
    }
  }

  public List<List<String>> rows() {
    return lines.stream().map(Line::cells).toList();
  }
}
