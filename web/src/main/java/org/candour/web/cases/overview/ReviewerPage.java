package org.candour.web.cases.overview;

import java.util.List;
import org.candour.web.cases.ClockView;

/**
 * View model of the case overview as its reviewer sees it. A list of at most one element stands for
 * an optional part.
 *
 * @param common the parts that every reader's overview has
 * @param appointment the papers that set out their work
 */
public record ReviewerPage(
    CasePage common,
    List<OverviewTask> next,
    List<OverviewTask> otherTasks,
    List<ClockView> clock,
    List<Meeting> meeting,
    List<ReviewerDraftCard> draft,
    ReviewerAgencies agencies,
    List<ReviewerRecommendations> recommendations,
    List<Paper> appointment,
    List<Contact> contact) {

  /** The next meeting that the reviewer is invited to. */
  public record Meeting(String when, String purpose, String href) {}

  /** A paper to read, with when it was agreed. */
  public record Paper(String name, String href, String status) {}

  /** A member of the business unit. The telephone number may be empty. */
  public record Contact(String name, String role, String telephone) {}
}
