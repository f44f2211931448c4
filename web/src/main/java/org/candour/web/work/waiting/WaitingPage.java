package org.candour.web.work.waiting;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.candour.application.work.waiting.WaitingList;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CaseDates;
import org.candour.web.common.Link;
import org.candour.web.common.Pager;

/**
 * View model of Waiting for others.
 *
 * @param views the links that choose between what is due soon and everything
 */
public record WaitingPage(String headline, List<Link> views, List<Group> groups, Pager pager) {
  /** The contacts of one organisation. */
  public record Group(String name, List<WaitingRow> rows) {}

  static WaitingPage of(WaitingList list) {
    String base = WaitingUrls.list(list.caller());
    Map<String, List<WaitingRow>> byOrganisation =
        WaitingRow.of(list.page().rows(), list.caller(), list.now(), "").stream()
            .collect(
                Collectors.groupingBy(
                    WaitingRow::organisation, LinkedHashMap::new, Collectors.toList()));
    return new WaitingPage(
        headline(list),
        List.of(
            new Link(
                (replies(list) == 0
                        ? "Overdue or due soon ("
                        : "Overdue, due soon or awaiting a reply (")
                    + count(list.soon())
                    + ")",
                base,
                !list.all()),
            new Link("All (" + count(list.total()) + ")", base + "?due=all", list.all())),
        byOrganisation.entrySet().stream()
            .map(group -> new Group(group.getKey(), group.getValue()))
            .toList(),
        Pager.of(list.page(), base + (list.all() ? "?due=all&page=" : "?page=")));
  }

  private static String count(long number) {
    return number > WaitingList.COUNT_CAP
        ? "more than " + WaitingList.COUNT_CAP
        : Long.toString(number);
  }

  /** Counts the replies on this page that have no date. */
  private static long replies(WaitingList list) {
    return list.page().rows().stream()
        .filter(item -> item.isOutsideReply() && item.task().dueBefore().isEmpty())
        .count();
  }

  private static String headline(WaitingList list) {
    if (list.soon() == 0) {
      return "No one owes anything in the next 10 working days.";
    }
    String overdue =
        list.overdue() == 0
            ? "Nothing is overdue"
            : Sentence.capitalise(count(list.overdue()))
                + Plural.choose(list.overdue(), " task is", " tasks are")
                + " overdue";
    long coming = list.soon() - list.overdue();
    if (coming == 0 || list.soon() > WaitingList.COUNT_CAP) {
      return overdue;
    }
    boolean onePage = (list.all() ? list.total() : list.soon()) <= WaitingList.PAGE_SIZE;
    if (!onePage) {
      return overdue
          + ", and "
          + coming
          + Plural.choose(coming, " is", " are")
          + " due soon or awaiting a reply";
    }
    long replies = replies(list);
    String awaited =
        replies == 0
            ? ""
            : ". "
                + Plural.count(replies, "reply is", "replies are")
                + " awaited from outside the partnership";
    return overdue + (coming == replies ? "" : dueSoon(list, coming - replies)) + awaited;
  }

  private static String dueSoon(WaitingList list, long coming) {
    return ", and "
        + (list.overdue() == 0 ? Plural.count(coming, "task") : Long.toString(coming))
        + Plural.choose(coming, " is", " are")
        + " due by "
        + CaseDates.inSentence(list.until(), LondonTime.dayOf(list.now()));
  }
}
