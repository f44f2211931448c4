package org.candour.application.work.home;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.ListRows;
import org.candour.application.reporting.figures.Total;

/**
 * Everything on a user's home page. Parts that do not apply to their role are empty.
 *
 * @param newcomer whether their first role in the partnership began recently
 * @param meetings the meetings ahead that concern them, soonest first
 * @param overdueActions the overdue actions of each agency, most first
 * @param contact whom an agency contact can ring
 */
public record HomeView(
    Caller caller,
    Instant now,
    boolean newcomer,
    Tasks tasks,
    Pending pending,
    LiveReviews reviews,
    List<ListRows.MeetingRow> meetings,
    Optional<NextMeeting> nextMeeting,
    List<AgencyCount> overdueActions,
    Optional<Timeliness> timeliness,
    List<Total> totals,
    Optional<BusinessUnitContact> contact) {

  /**
   * The first of the user's own tasks.
   *
   * @param more whether there are more than {@code total}
   */
  public record Tasks(
      List<ListRows.WorkRow> dated, List<ListRows.OpenTask> undated, long total, boolean more) {}

  /**
   * What is waiting for the user's answer.
   *
   * @param policyVersion the policy version that they are asked to approve
   * @param approvals their tasks to endorse, decide, sign off or confirm
   */
  public record Pending(
      List<ListRows.RequestRow> accessRequests,
      List<ListRows.ToConfirm> records,
      Optional<Integer> policyVersion,
      List<ListRows.OpenTask> approvals) {}

  /**
   * The user's next meeting.
   *
   * @param hasPack whether a pack has been sent for the meeting
   * @param toDeclare the references of the cases on its agenda that need their declarations
   */
  public record NextMeeting(ListRows.MeetingRow meeting, boolean hasPack, List<String> toDeclare) {}

  /** A number of overdue actions that one agency owns. */
  public record AgencyCount(String agency, String name, int count) {}

  /**
   * How many reviews met their first time limit in this reporting year.
   *
   * @param latestOnly always false; a released API field
   */
  public record Timeliness(int onTime, int total, boolean latestOnly) {}
}
