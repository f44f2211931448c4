package org.candour.web.meetings.bodies;

import java.time.Instant;
import java.time.format.TextStyle;
import java.util.List;
import java.util.Locale;
import org.candour.application.common.duties.BodyView;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.MemberAttendanceRow;
import org.candour.application.meetings.business.ItemContent;
import org.candour.application.meetings.business.UpcomingBusiness;
import org.candour.domain.body.AgendaItem;
import org.candour.domain.body.Body;
import org.candour.domain.body.frequency.ExpectedOccurrence;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.meetings.RecurringObligation;
import org.candour.web.cases.DueLabel;
import org.candour.web.common.Link;
import org.candour.web.common.ReasonView;
import org.candour.web.common.Urls;

/**
 * View model of the meetings on a group's page: the programme, attendance and standing agenda
 * items.
 *
 * @param call the URL for booking a meeting; empty if the user may not
 * @param attended its members' attendance in the last twelve months, for users who may see it
 * @param raise the URL for raising an item; empty if the user may not
 */
public record BodyPage(
    String call,
    List<OccurrenceView> programme,
    List<OccurrenceView> missed,
    List<Item> agenda,
    List<MemberAttendanceRow> attended,
    List<Upcoming> upcoming,
    String raise) {

  /** An item that the body has yet to take. The link is empty if the user cannot open it. */
  public record Upcoming(String id, Link item, String when, List<ItemContent> content) {}

  /**
   * A standing agenda item.
   *
   * @param when the meetings at which it is taken, as text
   */
  public record Item(String name, String when, ReasonView rule) {}

  public static BodyPage of(
      BodyView view,
      UpcomingBusiness business,
      List<MemberAttendanceRow> attended,
      boolean canBook,
      Instant now) {
    Caller caller = business.caller();
    String meetings = Urls.inPartnership(caller, "meetings");
    return new BodyPage(
        canBook ? meetings + "/call?body=" + view.body() : "",
        OccurrenceView.notMissed(view.programme(), now),
        OccurrenceView.missed(view.programme(), now),
        items(view.agenda()),
        attended,
        business.items().stream()
            .map(line -> upcoming(line, meetings + Urls.of(view.body())))
            .toList(),
        business.mayRaise() ? Urls.inPartnership(caller, "bodies", view.body(), "raise") : "");
  }

  private static Upcoming upcoming(UpcomingBusiness.Line line, String meetingsUrl) {
    String title = line.title() + line.reference().map(": "::concat).orElse("");
    String href =
        line.opens() && line.meeting().isPresent()
            ? meetingsUrl + Urls.of(line.meeting().get(), "business", line.item())
            : "";
    return new Upcoming(
        line.item(),
        Link.to(title, href),
        line.startsAt().map(EventTime::displayText).orElse("Waiting for a meeting to be booked"),
        line.content());
  }

  /** Maps standing agenda items to view models. */
  public static List<Item> items(List<AgendaItem> agenda) {
    return agenda.stream().map(BodyPage::item).toList();
  }

  /** Returns the body's name, or the partnership's for duties that belong to no body. */
  static String name(BodyView view) {
    return view.framework().body(view.body()).map(Body::name).orElse(view.framework().name());
  }

  private static Item item(AgendaItem item) {
    return new Item(item.displayText(), whenTaken(item), ReasonView.of(item.rule()));
  }

  private static String whenTaken(AgendaItem item) {
    if (!item.lists().isEmpty()) {
      return "When there is a review to list";
    }
    List<String> months =
        item.months().stream()
            .sorted()
            .map(month -> month.getDisplayName(TextStyle.FULL, Locale.UK))
            .toList();
    return months.isEmpty() ? "At every meeting" : "At meetings in " + Sentence.and(months);
  }

  /** Returns the URL of a body. */
  public static String url(Caller caller, String body) {
    return Urls.inPartnership(caller, "groups", body);
  }

  /** One occurrence of a recurring obligation, with its status. */
  public record OccurrenceView(DueLabel tag, String message, ReasonView rule) {

    static OccurrenceView of(RecurringObligation recurring, Instant now) {
      ExpectedOccurrence expected = recurring.expected();
      return new OccurrenceView(
          tag(expected, now), expected.message(), ReasonView.of(recurring.rule()));
    }

    private static DueLabel tag(ExpectedOccurrence expected, Instant now) {
      return switch (expected.state()) {
        case KEPT -> DueLabel.done("Completed");
        case SET -> DueLabel.plain("Booked in time");
        case OPEN, OVERDUE -> DueLabel.of(LondonTime.endOf(expected.by()), now);
        case MISSED -> DueLabel.attention("Missed");
        case UNUSUAL -> DueLabel.plain("Outside the usual dates");
      };
    }

    /**
     * Returns the occurrences that are still open or were met. Missed ones are listed separately.
     */
    static List<OccurrenceView> notMissed(List<RecurringObligation> all, Instant now) {
      return all.stream().filter(r -> !missed(r)).map(r -> of(r, now)).toList();
    }

    /** Returns the occurrences that were missed and can no longer be met. */
    static List<OccurrenceView> missed(List<RecurringObligation> all, Instant now) {
      return all.stream().filter(OccurrenceView::missed).map(r -> of(r, now)).toList();
    }

    private static boolean missed(RecurringObligation recurring) {
      return recurring.expected().state() == ExpectedOccurrence.State.MISSED;
    }
  }
}
