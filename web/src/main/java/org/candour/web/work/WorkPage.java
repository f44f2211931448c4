package org.candour.web.work;

import java.time.Instant;
import java.util.List;
import org.candour.casework.actions.ActionView;
import org.candour.casework.request.Caller;
import org.candour.casework.request.Lists;
import org.candour.casework.request.Lists.Wanted.Due;
import org.candour.time.Civil;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Badge;
import org.candour.web.shared.Link;
import org.candour.web.shared.Pager;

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
  WorkPage leaving(List<Link> open) {
    return new WorkPage(
        cards, whose, rows, pager, meetings, requests, toConfirm, toApprove, open, sheet);
  }

  static WorkPage of(Lists.Work work, Caller caller, Lists.Wanted wanted, Instant now) {
    String base = Addresses.of("p", caller.who().partnership().value());
    return new WorkPage(
        cards(work.counts(), wanted, base),
        List.of(
            new Link("Mine", work(base, true, wanted.due()), wanted.mine()),
            new Link("Everybody’s", work(base, false, wanted.due()), !wanted.mine())),
        work.due().rows().stream().map(r -> row(r, base, now)).toList(),
        Pager.of(work.due(), work(base, wanted.mine(), wanted.due()) + "&page="),
        work.meetings().stream().map(m -> meeting(m, base)).toList(),
        work.requests().stream()
            .map(
                r ->
                    new Request(
                        r.reference(),
                        base + Addresses.of("cases", r.reference(), "access"),
                        r.name(),
                        r.asked().words()))
            .toList(),
        work.toConfirm().stream().map(one -> toConfirm(one, base)).toList(),
        work.toApprove()
            .map(
                version ->
                    Link.to(
                        "Version " + version + " of the policy",
                        base + "/policy/proposals/" + version))
            .orElse(Link.to("", "")),
        List.of(),
        base + "/spreadsheets/deadlines" + asked(wanted.mine(), wanted.due()));
  }

  private static ToConfirm toConfirm(Lists.ToConfirm one, String base) {
    return new ToConfirm(
        one.reference(),
        base
            + Addresses.of(
                "cases", one.reference(), "history", Long.toString(one.place()), "meeting"),
        Civil.words(one.recorded()),
        one.waits());
  }

  /** Returns the URL of a filtered work list. */
  private static String work(String base, boolean mine, Due due) {
    return base + "/work" + asked(mine, due);
  }

  private static String asked(boolean mine, Due due) {
    return "?whose=" + (mine ? "mine" : "all") + "&due=" + due.code();
  }

  private static String figure(long count) {
    return count > Lists.COUNTED ? "1,000+" : Long.toString(count);
  }

  private static List<Card> cards(Lists.Counts counts, Lists.Wanted wanted, String base) {
    return List.of(
        new Card(
            figure(counts.overdue()),
            "overdue",
            counts.overdue() > 0 ? "over" : "rest",
            work(base, wanted.mine(), Due.OVERDUE),
            wanted.due() == Due.OVERDUE),
        new Card(
            figure(counts.dueThisWeek()),
            "due this week",
            "risk",
            work(base, wanted.mine(), Due.WEEK),
            wanted.due() == Due.WEEK),
        new Card(
            figure(counts.openCases()),
            counts.openCases() == 1 ? "open case" : "open cases",
            "track",
            base + "/cases",
            false));
  }

  private static Row row(Lists.WorkRow row, String base, Instant now) {
    return new Row(
        row.stepName(),
        row.reference(),
        href(row, base),
        title(row),
        badge(row, now),
        Civil.words(Badge.lastDay(row.dueBefore()))
            + row.closed().map(why -> " (" + why + ")").orElse(""),
        row.owesName(),
        row.rule(),
        row.mine(),
        row.nobody().orElse(""));
  }

  /** Returns the case title with its reference and the subject's initials. */
  private static String title(Lists.WorkRow row) {
    String title =
        row.reference().isEmpty() || row.title().contains(row.reference())
            ? row.title()
            : row.title() + ", " + row.reference();
    return title
        + row.task()
            .map(Lists.Task::initials)
            .filter(initials -> !initials.isEmpty())
            .map(initials -> " (" + initials + ")")
            .orElse("");
  }

  private static Badge badge(Lists.WorkRow row, Instant now) {
    return row.stands()
        .map(words -> new Badge(row.overdue() ? Badge.Look.OVER : Badge.Look.RISK, words))
        .orElseGet(() -> Badge.listed(row.dueBefore(), row.overdue(), now));
  }

  /**
   * Links to the task in its case or, for a recurring obligation outside any case, to the body or
   * duty.
   */
  private static String href(Lists.WorkRow row, String base) {
    return base
        + row.outside()
            .map(
                its ->
                    its.duty()
                        .map(duty -> Addresses.of("duties") + "#duty-" + duty)
                        .orElseGet(() -> Addresses.of("bodies", its.body())))
            .orElseGet(() -> Addresses.of("cases", row.reference()) + task(row));
  }

  private static String task(Lists.WorkRow row) {
    return row.task()
        .map(
            its ->
                switch (its.kind()) {
                  case STEP -> Addresses.of("task", its.review().orElse("case"), its.step());
                  case ACTION -> Addresses.of("actions", ActionView.number(its.step()));
                  case OWN -> Addresses.of("notes") + "#note-" + its.step();
                })
        .orElse("");
  }

  private static Meeting meeting(Lists.MeetingRow row, String base) {
    return new Meeting(
        row.bodyName(),
        base + Addresses.of("meetings", row.body(), row.meeting()),
        row.startsAt().words(row.closed()),
        row.items() == 1 ? "1 item" : row.items() + " items");
  }
}
