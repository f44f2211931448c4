package org.candour.web.cases.overview;

import java.util.List;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ClockView;
import org.candour.web.cases.HistoryItem;
import org.candour.web.cases.MeetingBooking;
import org.candour.web.cases.MeetingLine;
import org.candour.web.cases.OverviewTask;
import org.candour.web.cases.ReferralSummary;
import org.candour.web.cases.StageView;
import org.candour.web.cases.family.FamilyCard;
import org.candour.web.cases.returns.ReturnsPage;
import org.candour.web.common.Link;

/**
 * View model of the case overview. It shows one review at a time. A list of at most one element
 * stands for an optional part.
 *
 * @param intact whether the hash chain of the case's journal verifies
 * @param reviews a summary of each review, for switching between them
 * @param next the reader's most urgent task
 * @param noTask what to say if the reader has none
 * @param tasks the remaining open tasks, including other people's
 * @param moreTasks how many further open tasks are not shown
 * @param notices links to other matters that need attention
 * @param latest the newest entries. The first is shown; the rest keep their anchors, which released
 *     links point to
 * @param key the idempotency key of the forms that chase returns
 */
public record CasePage(
    CaseHeader head,
    boolean intact,
    List<Review> reviews,
    List<StageView> stages,
    List<OutcomeView> outcome,
    List<OverviewTask> next,
    String noTask,
    List<ClockView> clock,
    List<ReferralSummary> referral,
    List<ReturnsPage.Section> returns,
    List<OverviewTask> tasks,
    int moreTasks,
    FamilyCard family,
    List<MeetingLine> meeting,
    List<MeetingBooking> bookings,
    List<Link> notices,
    List<HistoryItem> latest,
    String key) {

  /**
   * One review of the case.
   *
   * @param status its stage, outcome and clock, in one line
   * @param shown whether it is the review that the page shows
   */
  public record Review(String id, String type, String status, String href, boolean shown) {}
}
