package org.candour.application.reporting.board;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.rule.Plural;

/**
 * One line of a board paper's first page. Its sentence is read aloud, and its margin is not.
 *
 * @param when the date or the time waited, in the margin
 * @param position the words in bold, between the subject and the detail
 */
record SummaryLine(
    String reference,
    String when,
    String subject,
    String position,
    String detail,
    boolean overdue) {

  static SummaryLine of(PaperBlock.Line line) {
    List<String> cells = line.cells();
    return new SummaryLine(
        cells.get(0),
        cells.get(1),
        cells.get(2),
        cells.get(3),
        cells.get(4),
        cells.get(5).equals(PaperLayout.YES));
  }

  PaperBlock.Line quoting(List<CountedRow> sources) {
    return PaperBlock.Line.of(
        sources, reference, when, subject, position, detail, overdue ? PaperLayout.YES : "No");
  }

  Passage.Labelled.Row row() {
    Passage sentence =
        new Passage.RunIn(
            subject.isEmpty() ? "" : subject + " ", position, (" " + detail).stripTrailing());
    return new Passage.Labelled.Row(reference, true, when, overdue, List.of(sentence));
  }

  /** Words a time in whole months or, under 2 months, in weeks or, under 2 weeks, in days. */
  static String time(LocalDate from, LocalDate to) {
    long months = ChronoUnit.MONTHS.between(from, to);
    if (months >= 2) {
      return Plural.count(months, "month");
    }
    long days = Math.max(0, ChronoUnit.DAYS.between(from, to));
    return days >= 14 ? Plural.count(days / 7, "week") : Plural.count(days, "day");
  }
}
