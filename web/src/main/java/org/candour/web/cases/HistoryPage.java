package org.candour.web.cases;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.cases.CaseView;
import org.candour.application.common.lists.ListRows;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.web.common.Link;
import org.candour.web.common.Pager;
import org.candour.web.common.ReasonView;

/**
 * View model of one page of a case's history, newest first.
 *
 * @param sections the parts of the history
 * @param unseen the reasons why some entries are withheld from the user for now
 */
public record HistoryPage(
    CaseHeader head,
    List<Link> sections,
    List<HistoryItem> events,
    List<ReasonView> unseen,
    Pager pager) {
  private static final int PAGE_SIZE = 200;

  /** Builds the page with this number, or else the nearest that there is. */
  public static HistoryPage of(CaseView view, int number) {
    CasePageFactory pages = new CasePageFactory(view);
    int total = view.history().size();
    int shown = Math.max(1, Math.min(number, pageAfter(total - 1)));
    List<HistoryItem> events = pages.events((shown - 1) * PAGE_SIZE, PAGE_SIZE);
    return new HistoryPage(
        CaseHeader.of(view, "/history"),
        sections(view, "/history"),
        events,
        pages.withheldReasons(),
        Pager.of(
            new ListRows.Page<>(events, shown, PAGE_SIZE, total),
            CaseHeader.url(view) + "/history?page="));
  }

  /** Returns the URL of an entry's line, on the page where this reader finds it. */
  public static String url(CaseView view, long sequence) {
    int page =
        pageAfter(
            (int) view.history().stream().filter(entry -> entry.sequence() > sequence).count());
    return CaseHeader.url(view)
        + "/history"
        + (page == 1 ? "" : "?page=" + page)
        + "#entry-"
        + sequence;
  }

  /** Returns the number of the page that lists the entry after this many newer ones. */
  private static int pageAfter(int newer) {
    return newer / PAGE_SIZE + 1;
  }

  /** Returns the titles that do not tell their entries apart, such as "Return received". */
  public Set<String> repeatedTitles() {
    Set<String> seen = new HashSet<>();
    return events.stream()
        .map(event -> event.formatted().title())
        .filter(title -> !seen.add(title))
        .collect(Collectors.toSet());
  }

  /** Returns the parts of the history that the reader can use, marking the one at this path. */
  public static List<Link> sections(CaseView view, String page) {
    String base = CaseHeader.url(view);
    String history = view.assessment().matter().isPresent() ? "History" : "Case history";
    List<Link> sections = new ArrayList<>();
    sections.add(new Link(history, base + "/history", page.equals("/history")));
    if (isScrutinised(view)) {
      sections.add(new Link("Scrutineer’s notes", base + "/scrutiny", page.equals("/scrutiny")));
    }
    if (view.caller().canSeeAccessLog()) {
      sections.add(new Link("Access log", base + "/readings", page.equals("/readings")));
    }
    return sections;
  }

  /** Whether the reader has a scrutineer's note to read, or may write one. */
  static boolean isScrutinised(CaseView view) {
    return !view.isLimited()
        && (view.caller().scrutineer()
            || !view.challenges().isEmpty()
            || view.history().stream().anyMatch(entry -> entry.event() instanceof ScrutinyEvent));
  }
}
