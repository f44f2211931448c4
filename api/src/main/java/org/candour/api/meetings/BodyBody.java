package org.candour.api.meetings;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.candour.api.json.JsonBody;
import org.candour.casework.meetings.BodyView;

/**
 * A body's recurring meetings and duties outside any review.
 *
 * @param body the body ID; empty for duties that belong to no body
 * @param day the date the response describes
 * @param tag the ETag
 * @param programme its meetings: held, scheduled or missing
 * @param agenda its standing agenda items for all months
 * @param names the names of the people mentioned, by person ID
 */
public record BodyBody(
    String body,
    String name,
    LocalDate day,
    String tag,
    List<RecurringBody> programme,
    List<StandingDutyBody> duties,
    List<AgendaItemBody> agenda,
    Map<String, String> names)
    implements JsonBody {

  public static BodyBody of(BodyView view) {
    return new BodyBody(
        view.body(),
        view.framework().body(view.body()).map(its -> its.name()).orElse(view.framework().name()),
        view.day(),
        view.tag(),
        RecurringBody.all(view.programme()),
        StandingDutyBody.all(view),
        AgendaItemBody.all(view.agenda()),
        view.names());
  }
}
