package org.candour.application.work.home;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.BusinessUnitContact;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.late.LateCounts;

/**
 * Everything on a user's home page. Parts that do not apply to their role are empty.
 *
 * @param newcomer whether their first role in the partnership began recently
 * @param late the partnership's late work, for those who oversee it. The business unit gets only
 *     what is overdue counted in full
 * @param desk present for the business unit
 * @param meetings the meetings ahead of the groups that they sit on, soonest first
 * @param contact whom an agency contact or reviewer can ring if they have no case
 * @param cases the foremost cases of an agency contact or reviewer
 * @param owedToFamily empty for the business unit, which has that work among its tasks
 */
public record HomeToday(
    Caller caller,
    Instant now,
    boolean newcomer,
    Optional<LateCounts> late,
    ListRows.Page<ListedTask> tasks,
    Optional<Desk> desk,
    LiveReviews reviews,
    List<ListRows.MeetingRow> meetings,
    Optional<HomeView.NextMeeting> nextMeeting,
    Optional<BusinessUnitContact> contact,
    List<OwnCase> cases,
    List<OwedToFamily> owedToFamily) {}
