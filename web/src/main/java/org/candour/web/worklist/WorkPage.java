package org.candour.web.worklist;

import java.time.Instant;
import java.util.List;
import org.candour.application.actions.ActionView;
import org.candour.application.request.Caller;
import org.candour.application.request.ListRows;
import org.candour.application.request.ListRows.WorkFilter.Due;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Badge;
import org.candour.web.common.Link;
import org.candour.web.common.Pager;
import org.candour.web.common.Urls;

/**
 * View model for the work list.
 *
 * @param toApprove the policy version awaiting the user's approval; its text is empty if there is
 *     none
 * @param sheet the URL of the spreadsheet export
 */
public record WorkPage(
    List<Card> cards,
    List<Link> whose,
    List<Row> rows,
    Pager pager,
    List<Meeting> meetings,
    List<Request> requests,
    List<ToConfirm> toConfirm,
    Link toApprove,
    List<Link> policy,
    String sheet) {
  /**
   * A meeting record that the user has yet to confirm or dispute.
   *
   * @param waits whether it takes effect only once confirmed
   */
  public record ToConfirm(String reference, String href, String recorded, boolean waits) {}

  /** A pending request for access to a case. */
  public record Request(String reference, String href, String name, String asked) {}

  /** A summary count above the list, linked to the items it counts. */
  public record Card(String figure, String label, String look, String href, boolean active) {}

  /** A task that is due. */
  public record Row(
      String name,
      String reference,
      String href,
      String title,
      Badge badge,
      String day,
      String owes,
      String rule,
      boolean mine,
      String nobody) {}

  /** An upcoming meeting. */
  public record Meeting(String body, String href, String when, String items) {}

  /** Returns whether the list shows only the user's own tasks. */
  public boolean mine() {
    return whose.get(0).active();
  }

  /** Returns the URL of the list of all users' tasks. */
  public String everybodys() {
    return whose.get(1).href();
  }

  /** Returns a copy with these links to other items needing attention. */
  WorkPage withAttentionLinks(List<Link> open) {
    return new WorkPage(
        cards, whose, rows, pager, meetings, requests, toConfirm, toApprove, open, sheet);
  }

  static WorkPage of(ListRows.Work work, Caller caller, ListRows.WorkFilter wanted, Instant now) {
    String base = Urls.of("p", caller.who().partnership().value());
    return new WorkPage(
        cards(work.counts(), wanted, base),
        List.of(
            new Link("Mine", workUrl(base, true, wanted.due()), wanted.mine()),
            new Link("Everybody’s", workUrl(base, false, wanted.due()), !wanted.mine())),
        work.due().rows().stream().map(r -> row(r, base, now)).toList(),
        Pager.of(work.due(), workUrl(base, wanted.mine(), wanted.due()) + "&page="),
        work.meetings().stream().map(m -> meeting(m, base)).toList(),
        work.requests().stream()
            .map(
                r ->
                    new Request(
                        r.reference(),
                        base + Urls.of("cases", r.reference(), "access"),
                        r.name(),
                        r.asked().words()))
            .toList(),
        work.toConfirm().stream().map(toConfirm -> toConfirm(toConfirm, base)).toList(),
        work.toApprove()
            .map(
                version ->
                    Link.to(
                        "Version " + version + " of the policy",
                        base + "/policy/proposals/" + version))
            .orElse(Link.to("", "")),
        List.of(),
        base + "/spreadsheets/deadlines" + queryString(wanted.mine(), wanted.due()));
  }

  private static ToConfirm toConfirm(ListRows.ToConfirm toConfirm, String base) {
    return new ToConfirm(
        toConfirm.reference(),
        base
            + Urls.of(
                "cases",
                toConfirm.reference(),
                "history",
                Long.toString(toConfirm.place()),
                "meeting"),
        LondonTime.format(toConfirm.recorded()),
        toConfirm.waits());
  }

  /** Returns the URL of a filtered work list. */
  private static String workUrl(String base, boolean onlyMine, Due due) {
    return base + "/work" + queryString(onlyMine, due);
  }

  private static String queryString(boolean onlyMine, Due due) {
    return "?whose=" + (onlyMine ? "mine" : "all") + "&due=" + due.code();
  }

  private static String formatCount(long count) {
    return count > ListRows.COUNT_CAP ? "1,000+" : Long.toString(count);
  }

  private static List<Card> cards(ListRows.Counts counts, ListRows.WorkFilter wanted, String base) {
    return List.of(
        new Card(
            formatCount(counts.overdue()),
            "overdue",
            counts.overdue() > 0 ? "over" : "rest",
            workUrl(base, wanted.mine(), Due.OVERDUE),
            wanted.due() == Due.OVERDUE),
        new Card(
            formatCount(counts.dueThisWeek()),
            "due this week",
            "risk",
            workUrl(base, wanted.mine(), Due.WEEK),
            wanted.due() == Due.WEEK),
        new Card(
            formatCount(counts.openCases()),
            counts.openCases() == 1 ? "open case" : "open cases",
            "track",
            base + "/cases",
            false));
  }

  private static Row row(ListRows.WorkRow row, String base, Instant now) {
    return new Row(
        row.stepName(),
        row.reference(),
        href(row, base),
        title(row),
        badge(row, now),
        LondonTime.format(Badge.lastDay(row.dueBefore()))
            + row.closed().map(why -> " (" + why + ")").orElse(""),
        row.owesName(),
        row.rule(),
        row.mine(),
        row.nobody().orElse(""));
  }

  /** Returns the case title with its reference and the subject's initials. */
  private static String title(ListRows.WorkRow row) {
    String title =
        row.reference().isEmpty() || row.title().contains(row.reference())
            ? row.title()
            : row.title() + ", " + row.reference();
    return title
        + row.task()
            .map(ListRows.Task::initials)
            .filter(initials -> !initials.isEmpty())
            .map(initials -> " (" + initials + ")")
            .orElse("");
  }

  private static Badge badge(ListRows.WorkRow row, Instant now) {
    return row.stands()
        .map(words -> new Badge(row.overdue() ? Badge.Look.OVER : Badge.Look.RISK, words))
        .orElseGet(() -> Badge.listed(row.dueBefore(), row.overdue(), now));
  }

  /**
   * Links to the task in its case or, for a recurring obligation outside any case, to the body or
   * duty.
   */
  private static String href(ListRows.WorkRow row, String base) {
    return base
        + row.outside()
            .map(
                outside ->
                    outside
                        .duty()
                        .map(duty -> Urls.of("duties") + "#duty-" + duty)
                        .orElseGet(() -> Urls.of("bodies", outside.body())))
            .orElseGet(() -> Urls.of("cases", row.reference()) + task(row));
  }

  private static String task(ListRows.WorkRow row) {
    return row.task()
        .map(
            task ->
                switch (task.kind()) {
                  case STEP -> Urls.of("task", task.review().orElse("case"), task.step());
                  case ACTION -> Urls.of("actions", ActionView.number(task.step()));
                  case OWN -> Urls.of("notes") + "#note-" + task.step();
                })
        .orElse("");
  }

  private static Meeting meeting(ListRows.MeetingRow row, String base) {
    return new Meeting(
        row.bodyName(),
        base + Urls.of("meetings", row.body(), row.meeting()),
        row.startsAt().words(row.closed()),
        row.items() == 1 ? "1 item" : row.items() + " items");
  }
}
