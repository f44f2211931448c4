package org.candour.web.cases;

import java.util.List;
import java.util.function.Predicate;
import org.candour.web.common.Link;

/**
 * View model of the case overview: the subject, the deadline, the user's tasks, outstanding
 * agencies, the next meeting and the latest entry. Everything else is linked.
 *
 * @param overdue one sentence on what others have not done in time; empty if nothing is overdue
 * @param clock the progress towards the deadline (day n of m), if any
 * @param next what others must do next, if anything
 * @param todo the user's first few tasks
 * @param more text giving the number of tasks, or saying there are none; empty if all are shown
 * @param silent the agencies that have not answered, grouped by request
 * @param meeting the next meeting, if any
 * @param latest the newest entries, of which the first is shown in full
 * @param notices links to other things that need attention
 * @param reviews each review's progress, with a link to its steps
 * @param rest links to the case's pages that have no tab
 * @param whole text saying whether the hash chain of the case's journal is intact
 */
public record CasePage(
    CaseHeader head,
    String overdue,
    List<NextDue> clock,
    List<NextDue> next,
    List<ToDo> todo,
    String more,
    List<AwaitedAgencies> silent,
    List<MeetingLine> meeting,
    List<HistoryItem> latest,
    List<Link> notices,
    List<Review> reviews,
    List<Link> rest,
    String whole) {

  /** Returns a copy that links to the duplicated case, if the user has access to it. */
  CasePage withDuplicateLink(Predicate<String> opens) {
    return new CasePage(
        head.withDuplicateLink(opens),
        overdue,
        clock,
        next,
        todo,
        more,
        silent,
        meeting,
        latest,
        notices,
        reviews,
        rest,
        whole);
  }

  /**
   * The agencies that have not answered a request.
   *
   * @param step what they were asked, or that they are still to be asked
   * @param agencies their names, or a note that there are none yet
   * @param href the URL that shows who has answered and sends reminders
   */
  public record AwaitedAgencies(String step, List<String> agencies, String href) {}

  /**
   * One review.
   *
   * @param id the id used in the anchors of its sections, which keeps older links to this page
   *     working
   * @param steps text giving the numbers of open, waiting and completed steps
   */
  public record Review(String id, String anchor, String type, String href, String steps) {}
}
