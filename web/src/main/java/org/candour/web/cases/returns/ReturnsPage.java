package org.candour.web.cases.returns;

import java.util.List;
import java.util.function.Predicate;
import org.candour.domain.rule.Plural;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.LateWorkLine;
import org.candour.web.cases.questions.QuestionList;
import org.candour.web.common.Link;

/**
 * View model of a case's Returns tab.
 *
 * @param confirmation what the request or chase just submitted did; at most one
 * @param accessUrl the page that lists who can see the case; empty if the user may not open it
 */
public record ReturnsPage(
    CaseHeader head,
    List<RequestConfirmation> confirmation,
    List<Group> groups,
    QuestionList questions,
    List<LateWorkLine> late,
    List<Earlier> earlier,
    boolean mailMissing,
    String accessUrl) {

  /**
   * The returns of one step, which the case overview also shows.
   *
   * @param caption the review and the step, if the case has more than one section
   * @param heading its heading on the overview
   * @param isReturn false for another task that each agency completes, such as briefing staff
   * @param doneOutside whether the agencies answered before the review was added
   * @param action the URL that a request for such a duty is posted to
   * @param requestUrl the URL of the request form; empty if the user cannot ask more agencies
   * @param canAskAll whether several agencies have yet to be asked for a duty with no due date
   */
  public record Section(
      String step,
      String caption,
      String heading,
      boolean isReturn,
      boolean doneOutside,
      List<ReturnRow> rows,
      String action,
      String requestUrl,
      boolean canAskAll) {

    /** Returns its heading on the Returns tab. */
    public String title() {
      if (!isReturn) {
        return heading;
      }
      long received = rows.stream().filter(row -> row.status().isAnswered()).count();
      return rows.isEmpty()
          ? "Agency returns"
          : received + " of " + Plural.count(rows.size(), "return") + " received";
    }

    /**
     * Returns the section with only the rows that pass a test. Its heading still counts them all.
     */
    public Section only(Predicate<ReturnRow> shown) {
      return new Section(
          step,
          caption,
          heading,
          isReturn,
          doneOutside,
          rows.stream().filter(shown).toList(),
          action,
          requestUrl,
          canAskAll);
    }

    public List<ReturnRow> outstanding() {
      return rows.stream().filter(row -> !row.status().isAnswered() && !row.isClosed()).toList();
    }

    /** Whether an agency that owes its return can be sent a letter, and reply on the Word form. */
    public boolean offersLetterWithForm() {
      return outstanding().stream()
          .map(ReturnRow::actions)
          .anyMatch(actions -> !actions.letter().isEmpty() && !actions.upload().isEmpty());
    }

    public List<ReturnRow> closed() {
      return rows.stream().filter(ReturnRow::isClosed).toList();
    }
  }

  /**
   * A section with what only the Returns tab shows of it.
   *
   * @param wordFormUrl empty unless the user can upload an outstanding return
   * @param open the return that is being read, if it is one of these
   */
  public record Group(
      Section section,
      String wordFormUrl,
      List<ProposalCard> proposals,
      List<Link> conflicts,
      List<ReceivedLine> received,
      List<ReturnCard> open) {}

  /** A return for an earlier review, or for a step that has since been reopened or removed. */
  public record Earlier(String summary, ReturnCard card) {}

  /** A return in the list of those received. */
  public record ReceivedLine(String name, String href, String summary, boolean open) {}
}
