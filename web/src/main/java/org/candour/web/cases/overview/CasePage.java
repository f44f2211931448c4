package org.candour.web.cases.overview;

import java.util.List;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ClockView;
import org.candour.web.cases.DelayCard;
import org.candour.web.cases.DueLabel;
import org.candour.web.cases.HistoryItem;
import org.candour.web.cases.MeetingLine;
import org.candour.web.cases.ReferralSummary;
import org.candour.web.cases.family.FamilyCard;
import org.candour.web.cases.links.LinkedCaseLine;
import org.candour.web.cases.log.WhereWeAre;
import org.candour.web.cases.returns.ReturnsPage;
import org.candour.web.common.Link;
import org.candour.web.reviews.commission.RequestLine;
import org.candour.web.work.waiting.WaitingRow;

/**
 * View model of the case overview. It shows one review at a time. A list of at most one element
 * stands for an optional part.
 *
 * @param intact whether the hash chain of the case's journal verifies
 * @param reviews a summary of each review, for switching between them
 * @param nationalDeadline the earlier national date of a late referral; empty otherwise
 * @param notices links to other matters that need attention
 * @param latest the newest entry, which only the page of a matter shows
 */
public record CasePage(
    CaseHeader head,
    boolean intact,
    List<Review> reviews,
    List<OutcomeView> outcome,
    Tasks tasks,
    List<ClockView> clock,
    List<DelayCard> delay,
    String nationalDeadline,
    List<ReferralSummary> referral,
    List<ReturnsPage.Section> returns,
    ProceedingsCard proceedings,
    FamilyCard family,
    List<SubjectCards> subjects,
    List<MeetingLine> meeting,
    ReviewWork work,
    WhereWeAre whereWeAre,
    List<Link> notices,
    List<LinkedCaseLine> linked,
    List<HistoryItem> latest) {

  /**
   * One review of the case.
   *
   * @param status its stage, outcome and clock, in one line
   * @param shown whether it is the review that the page shows
   */
  public record Review(String id, String type, String status, String href, boolean shown) {}

  /**
   * The reader's tasks in the whole case, and what the review is waiting for.
   *
   * @param awaited the review's next task, if the reader has none
   * @param next the reader's most urgent task
   * @param finished whether the reader can see that the review has nothing outstanding
   * @param others their other current tasks
   * @param queued how many more of theirs follow these
   * @param allWaitingHref the page of what others owe in all cases; empty outside the business unit
   */
  public record Tasks(
      List<Awaited> awaited,
      List<OverviewTask> next,
      boolean finished,
      List<OverviewTask> others,
      int queued,
      List<WaitingRow> waiting,
      String allWaitingHref) {}

  /** Another person's task that the review is waiting for. */
  public record Awaited(String heading, String what, DueLabel due) {}

  /**
   * The parts that follow a decision to hold a review.
   *
   * @param begun whether work on a later stage has been recorded, so that the decision no longer
   *     leads the page
   * @param requests the written requests to the reader, if they are the reviewer
   */
  public record ReviewWork(
      boolean begun,
      List<DraftCard> draft,
      List<ReviewerCard> reviewer,
      List<RequestLine> requests,
      List<FamilyContactCard> familyContact,
      List<String> owedToFamily) {}
}
