package org.candour.web.cases.overview;

import java.util.List;
import java.util.stream.Stream;
import org.candour.web.cases.DueLabel;
import org.candour.web.common.Link;

/**
 * What each agency has sent the reviewer, and what it still owes them.
 *
 * @param chronology the link to the merged chronology; none if it has no events
 * @param askUrl the form for a question; empty if no agency can be asked
 */
public record ReviewerAgencies(List<Row> rows, List<Link> chronology, String askUrl) {

  public boolean isEmpty() {
    return rows.isEmpty() && chronology.isEmpty() && askUrl.isEmpty();
  }

  public boolean hasReviews() {
    return rows.stream().anyMatch(row -> !row.review().isEmpty());
  }

  public boolean hasQuestions() {
    return rows.stream().anyMatch(row -> !row.question().isEmpty());
  }

  public boolean hasFactCheck() {
    return rows.stream().anyMatch(row -> !row.factCheck().isEmpty());
  }

  /**
   * One agency. It has a fact check for each draft that it was sent, and at most one of the others.
   *
   * @param contact who sent its return; may be empty
   * @param question its most urgent question
   */
  public record Row(
      String name, String contact, List<Cell> review, List<Cell> question, List<Cell> factCheck) {
    boolean has(String urgency) {
      return Stream.of(review, question, factCheck)
          .flatMap(List::stream)
          .anyMatch(cell -> cell.status().urgency().equals(urgency));
    }
  }

  /**
   * The state of one thing that an agency was asked for.
   *
   * @param href where it is read; empty until there is something to read
   * @param chaseUrl where a reminder is posted; empty unless it is late and the reader can send one
   */
  public record Cell(DueLabel status, String href, String detail, String chaseUrl) {
    static Cell of(String text, String href, String detail) {
      return new Cell(new DueLabel(text, ""), href, detail, "");
    }
  }
}
