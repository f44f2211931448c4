package org.candour.deploy.journey;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.candour.deploy.simulation.SimulatedPartnership.Turn;
import org.jsoup.nodes.Element;

/** Finds the tasks of one case in the lists that a person is shown. */
record TaskFinder(CaseName name, URI home) {
  static boolean isHome(Page page) {
    return page.html().title().matches("(Home|Your requests|Your reviews)\\b.*");
  }

  /** Returns the link of the row that names both the task and the case. */
  Optional<Element> linkOn(Page page, Turn turn) {
    boolean ofCase = CaseName.on(page).filter(shown -> name.isIn(shown.reference())).isPresent();
    return page
        .shown(
            ofCase ? "#tasks li, .cd-own-tasks li, .cd-card--next" : "#tasks li, #tasks .cd-card")
        .stream()
        .filter(
            row ->
                row.select("a, h2, h3").stream()
                    .anyMatch(title -> title.text().contains(turn.words())))
        .filter(row -> ofCase || !turn.namesCase() || name.isIn(row.text()))
        .flatMap(row -> row.select("a[href]").stream())
        .findFirst();
  }

  /** Follows the task's link, from Home if need be, and returns its address. */
  URI open(Visit visit, Turn turn) {
    if (linkOn(visit.page(), turn).isEmpty() && !isHome(visit.page())) {
      visit.follow(visit.page().link("Home").or(() -> visit.page().link("Candour")).orElseThrow());
    }
    if (linkOn(visit.page(), turn).isEmpty()) {
      allTasks(visit.page()).ifPresent(visit::follow);
    }
    if (linkOn(visit.page(), turn).isEmpty()) {
      teamTasks(visit.page()).ifPresent(visit::follow);
    }
    Element link =
        linkOn(visit.page(), turn)
            .orElseThrow(() -> new AssertionError("No link to " + turn + " on " + visit.page()));
    visit.follow(link);
    return URI.create(link.absUrl("href"));
  }

  /** Returns the task whose page a person has been led to. Finding that out costs them nothing. */
  Optional<Turn> shownTo(Visit visit, List<Turn> turns) {
    Page here = visit.page();
    if (isHome(here) || lists(here, turns)) {
      return Optional.empty();
    }
    Browser browser = visit.browser();
    Page list = listOf(turns, browser);
    return turns.stream()
        .filter(
            turn ->
                linkOn(list, turn)
                    .map(link -> URI.create(link.absUrl("href")))
                    .filter(url -> here.isAt(url) || here.isAt(browser.open(url).url()))
                    .isPresent())
        .findFirst();
  }

  /** Returns the first list, from Home onwards, that has all of these tasks, or else the last. */
  private Page listOf(List<Turn> turns, Browser browser) {
    Page list = browser.open(home);
    if (!lists(list, turns)) {
      list = allTasks(list).map(browser::use).orElse(list);
    }
    return lists(list, turns) ? list : teamTasks(list).map(browser::use).orElse(list);
  }

  private boolean lists(Page page, List<Turn> turns) {
    return turns.stream().allMatch(turn -> linkOn(page, turn).isPresent());
  }

  /** The unit's tasks are the lead officer's own. A colleague finds them in the team's list. */
  private static Optional<Element> teamTasks(Page page) {
    return page.shown("a[href]").stream().filter(link -> link.text().equals("Team")).findFirst();
  }

  private static Optional<Element> allTasks(Page page) {
    return page.shown("a").stream()
        .filter(link -> link.text().matches("All .*(tasks|requests).*"))
        .findFirst();
  }
}
