package org.candour.application.reporting.board;

import java.util.List;
import java.util.stream.Stream;
import org.candour.application.reporting.figures.CountedRow;

/**
 * One block of a board paper as text, so that a highlight report can freeze it.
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
    LATE,
    DECISIONS,
    TIMELINESS,
    REVIEWS,
    ACTIONS,
    METHOD;

    public List<String> columns() {
      return switch (this) {
        case VERDICT, METHOD -> List.of();
        case LATE -> List.of("What", "From", "Owner", "First due", "Status", "Reason", "Overdue");
        case DECISIONS -> List.of("Decision", "About", "Detail");
        case TIMELINESS -> List.of("Timeliness", "Number");
        case REVIEWS -> List.of("Review", "Published", "Under way");
        case ACTIONS ->
            List.of(
                "Agency", "Overdue", "In progress", "Closed, not completed", "Completed", "Total");
      };
    }
  }

  /** One line, with the records that it quotes or counts. */
  public record Line(List<String> cells, List<CountedRow> sources) {
    static Line of(List<CountedRow> sources, Object... cells) {
      return new Line(Stream.of(cells).map(Object::toString).toList(), sources);
    }
  }

  List<List<String>> rows() {
    return lines.stream().map(Line::cells).toList();
  }
}
