package org.candour.web.cases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.casework.cases.CaseView;
import org.candour.casework.cases.PaperView;
import org.candour.casework.request.Caller;
import org.candour.casework.request.Lists;
import org.candour.casework.store.ReadKind;
import org.candour.engine.access.Drawn;
import org.candour.engine.access.Merged;
import org.candour.engine.access.PaperStanding;
import org.candour.pathway.Owner;
import org.candour.pathway.Step;
import org.candour.time.At;
import org.candour.time.On;
import org.candour.web.Render;
import org.candour.web.Scenes;
import org.candour.web.shared.Link;
import org.candour.wording.FrameworkNames;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The pages of a case")
class CasePagesTest {
  @Test
  void are_tried_with_a_case_of_every_shipped_framework() {
    assertTrue(Scenes.all().map(s -> s.framework.name()).distinct().count() >= 4);
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.Scenes#all")
  void show_a_case_under_any_framework(Scenes scenes) {
    String begun = casePage(scenes);
    assertTrue(begun.contains("Child &lt;F&gt;"), begun);
    assertFalse(begun.contains("Invented <b>"), begun);
    String further = stepsPage(scenes.goOn());
    assertEquals(scenes.anyDone(), further.contains("What has been done"), further);
  }

  /** Emails, work lists and API clients link to these anchors. */
  @ParameterizedTest
  @MethodSource("org.candour.web.Scenes#all")
  void keep_the_places_that_a_link_may_lead_to(Scenes scenes) {
    CaseView view = scenes.goOn().view();
    String page = casePage(scenes, view);
    assertTrue(page.contains("id=\"review-review-1\"><a"), page);
    assertTrue(page.contains("/steps#review-review-1\""), page);
    assertTrue(page.contains("id=\"deadlines-review-1\""), page);
    assertTrue(page.contains("id=\"entry-" + view.history().size() + "\""), page);
    assertTrue(stepsPage(scenes).contains("id=\"review-review-1\""), page);
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.Scenes#all")
  void say_what_is_known_and_how_the_tests_stand(Scenes scenes) {
    CaseView view = scenes.view();
    KnownPage known = KnownPage.of(view);
    String page = Render.page("cases/known.vm", CaseHead.below(view, "Known"), known);
    assertTrue(known.facts().size() > 3, page);
    assertEquals(!known.reviews().isEmpty(), page.contains("How the tests stand"), page);
    String meetings =
        Render.page("cases/meetings.vm", CaseHead.below(view, "Meetings"), MeetingLine.of(view));
    assertEquals(view.meetings().isEmpty(), meetings.contains("on no agenda yet"), meetings);
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.Scenes#all")
  void tell_the_whole_record(Scenes scenes) {
    CaseView view = scenes.goOn().view();
    HistoryPage page = new HistoryPage(CaseHead.of(view, "/history"), new CasePages(view).events());
    String html = Render.page("cases/history.vm", CaseHead.below(view, "History"), page);
    assertTrue(html.contains("Referred: " + scenes.type.name()), html);
    assertFalse(html.contains(">Recorded<"), html);
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.Scenes#all")
  void draw_the_timeline_and_say_the_same_as_a_table(Scenes scenes) {
    CaseView view = scenes.goOn().view();
    TimelinePage page = TimelinePage.of(view, CaseHead.of(view, "/timeline"));
    String html = Render.page("cases/timeline.vm", CaseHead.below(view, "Timeline"), page);
    assertTrue(page.drawn() == html.contains("<svg class=\"app-gantt\""), html);
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.Scenes#all")
  void say_who_has_opened_it_in_what_capacity_and_who_was_refused(Scenes scenes) {
    CaseView view = scenes.view();
    Instant at = Instant.parse("2026-01-14T09:15:00Z");
    String html =
        Render.page(
            "cases/readings.vm",
            CaseHead.below(view, "Readings"),
            ReadingsPage.of(
                CaseHead.of(view, "/readings"),
                new Lists.Page<>(
                    List.of(
                        new Lists.ReadingRow(
                            at, "A. <O'Neill>", "Clerk", ReadKind.PAPER, "Minutes <1>", false),
                        new Lists.ReadingRow(at, "Nobody here", "", ReadKind.CASE, "", true)),
                    1,
                    25,
                    60)));
    assertTrue(html.contains("A. &lt;O&#39;Neill&gt;<span class=\"app-sub\">Clerk</span>"), html);
    assertTrue(html.contains("A paper of it: Minutes &lt;1&gt;</td>"), html);
    assertTrue(html.contains("14 January 2026 at 9:15am"), html);
    assertEquals(1, html.split("Refused", -1).length - 1, html);
    assertTrue(html.contains("/readings?page=2"), html);
  }

  /** Returns the page's text about the paper with this name. */
  private static String line(String name, String page) {
    int from = page.lastIndexOf("<li>", page.indexOf(">" + name + "<"));
    return page.substring(from, page.indexOf("</li>", from));
  }

  @Test
  void list_the_papers_of_a_review_and_say_of_each_for_whom_it_is() {
    List<Scenes> withPapers = restricted().toList();
    assertFalse(withPapers.isEmpty());
    for (Scenes scenes : withPapers) {
      PaperStanding paper = scenes.view().papers().get(0);
      String name = paper.paper().name();
      String open = line(name, papersPage(scenes.view()));
      assertTrue(open.contains("You may see it"), open);
      assertFalse(open.contains("Restricted"), open);
      String restricted = line(name, papersPage(scenes.seenFrom("no-such-seat")));
      assertFalse(restricted.contains("You may see it"), restricted);
      for (String page : List.of(open, restricted)) {
        assertTrue(page.contains(">" + paper.paper().name() + "<"), page);
        assertTrue(page.contains("Drawn from: " + paper.drawnFrom().get(0)), page);
        assertTrue(page.contains("Who may see it: " + paper.seenBy().get(0)), page);
        assertTrue(page.contains("#rule-" + paper.paper().rule().id().value()), page);
      }
      String address = "/reviews/" + paper.review() + "/papers/" + paper.paper().id() + "\"";
      assertTrue(open.contains(address), open);
      assertFalse(restricted.contains(address), "what is not shown is no link");
      assertTrue(restricted.contains("Restricted"), restricted);
      assertTrue(restricted.contains("It is not shown to you"), restricted);
    }
  }

  private static String paper(CaseView view, List<Drawn> drawn, @Nullable Merged merged) {
    PaperStanding its = view.papers().get(0);
    PaperView paper =
        new PaperView(view, Optional.of(its), drawn, false, Optional.ofNullable(merged));
    return Render.page(
        "cases/paper.vm",
        CaseHead.below(view, its.paper().name()),
        PaperPage.of(paper, its, CaseHead.of(view, "/papers")));
  }

  private static Scenes withPapers() {
    return restricted().findFirst().orElseThrow();
  }

  /**
   * Returns the cases whose first paper is restricted to some of the users who can access the case.
   */
  private static Stream<Scenes> restricted() {
    return Scenes.all()
        .filter(
            scenes ->
                scenes.view().papers().stream()
                    .limit(1)
                    .noneMatch(paper -> paper.seenBy().isEmpty()))
        .filter(
            s ->
                s.seenFrom("no-such-seat").papers().stream()
                    .findFirst()
                    .filter(its -> !its.against().isEmpty())
                    .isPresent());
  }

  @Test
  void show_what_a_paper_is_drawn_from_with_whose_it_is_and_when_it_was_given() {
    Scenes scenes = withPapers();
    Drawn given =
        new Drawn(
            3,
            "returns",
            "Information <returned>",
            Optional.empty(),
            new On(LocalDate.of(2026, 1, 14)),
            Optional.of("Nothing <held>"),
            List.of(new Drawn.Line("What is held?", "Two <notes>.")));
    String page = paper(scenes.view(), List.of(given), null);
    assertTrue(page.contains("Information &lt;returned&gt;</h2>"), page);
    assertTrue(page.contains("14 January 2026"), page);
    assertTrue(page.contains("Two &lt;notes&gt;."), page);
    assertTrue(page.contains("Nothing &lt;held&gt;"), page);
    assertFalse(page.contains("Some of what it is drawn from is not shown to you"), page);
    assertTrue(page.contains("That you opened it is recorded."), page);
    assertTrue(paper(scenes.view(), List.of(), null).contains("Nothing has been given for it"));
  }

  @Test
  void show_entries_in_one_order_as_a_table_with_the_agency_of_each() {
    Scenes scenes = withPapers();
    String agency = scenes.view().framework().agencies().keySet().iterator().next();
    Merged merged =
        new Merged(
            List.of("Date", "What happened"),
            0,
            2,
            List.of(
                new Merged.Line(
                    Optional.of(agency),
                    Optional.of(new On(LocalDate.of(2026, 1, 14))),
                    List.of("14 January 2026", "A <call>."))));
    Drawn none =
        new Drawn(
            3,
            "returns",
            "Returned",
            Optional.of(agency),
            new On(LocalDate.of(2026, 1, 15)),
            Optional.of("Not <involved>"),
            List.of());
    String page = paper(scenes.view(), List.of(none), merged);
    assertTrue(page.contains("2 answers hold no entries"), page);
    assertTrue(page.contains("Not &lt;involved&gt;"), page);
    assertTrue(page.contains(">What happened</th>"), page);
    assertTrue(page.contains(">A &lt;call&gt;.</td>"), page);
    assertTrue(page.indexOf(">Date</th>") < page.indexOf(">Agency</th>"), page);
    assertTrue(page.indexOf(">Agency</th>") < page.indexOf(">What happened</th>"), page);
    assertTrue(
        page.contains(FrameworkNames.agency(scenes.view().framework(), agency) + "</td>"), page);
  }

  @Test
  void say_of_a_paper_that_is_for_others_whose_it_is_and_show_nothing_of_it() {
    Scenes scenes = withPapers();
    CaseView view = scenes.seenFrom("no-such-seat");
    String page = paper(view, List.of(), null);
    assertTrue(page.contains("This paper is not shown to you. Who may see it: "), page);
    assertTrue(page.contains("Ask the business unit if you need to see it."), page);
    assertFalse(page.contains("Put together now"), page);
  }

  @Test
  void mark_a_paper_that_is_a_draft_and_say_until_when() {
    Scenes scenes =
        Scenes.all().filter(s -> !s.view().papers().isEmpty()).findFirst().orElseThrow();
    CaseView view = scenes.view();
    assertFalse(papersPage(view).contains("<strong>Draft</strong>"));
    PaperStanding its = view.papers().get(0);
    PaperStanding draft =
        new PaperStanding(
            its.review(),
            its.paper(),
            its.drawnFrom(),
            its.seenBy(),
            Optional.of("“Sign-off”"),
            its.against());
    CaseView drafted =
        new CaseView(
            view.caller(),
            view.id(),
            view.reference(),
            view.title(),
            view.framework(),
            view.assessment(),
            view.history(),
            view.meetings(),
            view.names(),
            view.unseen(),
            view.withheld(),
            view.partly(),
            view.answered(),
            List.of(draft),
            view.toDeclare(),
            view.keeping(),
            view.tag());
    String page = papersPage(drafted);
    assertTrue(page.contains("<strong>Draft</strong> until “Sign-off” is done."), page);
  }

  private static CaseView meeting(CaseView view, Step.Decision step, Instant starts) {
    Owner.OfBody body = (Owner.OfBody) step.owner();
    return new CaseView(
        view.caller(),
        view.id(),
        view.reference(),
        view.title(),
        view.framework(),
        view.assessment(),
        view.history(),
        List.of(
            new CaseView.MeetingLink(
                body.body(),
                body.name(),
                "m1",
                "i1",
                "review-1",
                step.id(),
                new At(starts),
                Optional.empty())),
        view.names(),
        view.unseen(),
        view.withheld(),
        view.partly(),
        view.answered(),
        view.papers(),
        view.toDeclare(),
        view.keeping(),
        view.tag());
  }

  /** A case with a decision that needs a meeting, and the text that prompts for it. */
  private record ToMeet(Scenes scenes, Step.Decision step) {
    String asked() {
      return "Set the meeting for: " + step.name().replace("'", "&#39;") + "<";
    }
  }

  @Test
  void say_what_is_next_once_the_meeting_is_set() {
    ToMeet one =
        Scenes.all()
            .map(Scenes::goOn)
            .flatMap(scenes -> scenes.decidedByBodies().stream().map(s -> new ToMeet(scenes, s)))
            .filter(its -> casePage(its.scenes()).contains(its.asked()))
            .findFirst()
            .orElseThrow();
    CaseView view = one.scenes().view();
    String ahead =
        casePage(one.scenes(), meeting(view, one.step(), Scenes.NOW.plus(Duration.ofDays(3))));
    assertFalse(ahead.contains(one.asked()), ahead);
    assertTrue(ahead.contains("Get ready for the meeting on: "), ahead);
    assertTrue(ahead.contains(((Owner.OfBody) one.step().owner()).body() + "/m1\""), ahead);
    String held =
        casePage(one.scenes(), meeting(view, one.step(), Scenes.NOW.minus(Duration.ofDays(3))));
    assertTrue(held.contains("Record what was decided: "), held);
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.Scenes#all")
  void lead_to_the_papers_and_packs_whatever_the_framework_draws_up(Scenes scenes) {
    assertTrue(casePage(scenes).contains("/papers\">Papers and packs</a>"));
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.Scenes#all")
  void offer_who_has_opened_it_to_those_who_answer_for_that(Scenes scenes) {
    Caller unit = scenes.caller();
    assertTrue(tabs(scenes, unit).contains("Who has opened it"));
    assertTrue(tabs(scenes, caller(unit, true)).contains("Who has opened it"));
    assertFalse(tabs(scenes, caller(unit, false)).contains("Who has opened it"));
  }

  @Test
  void lead_the_business_unit_to_the_agencies_while_none_is_asked() {
    List<String> pages =
        Scenes.all()
            .map(CasePagesTest::casePage)
            .filter(page -> page.contains("None has been asked yet"))
            .toList();
    assertFalse(pages.isEmpty());
    pages.forEach(
        page ->
            assertTrue(page.contains("/reviews/review-1/agencies\">Ask the agencies</a>"), page));
  }

  private static List<String> tabs(Scenes scenes, Caller caller) {
    return CaseHead.of(scenes.view(caller), "").tabs().stream().map(Link::text).toList();
  }

  private static Caller caller(Caller like, boolean oversees) {
    return new Caller(
        like.who(),
        like.name(),
        like.capacities(),
        like.agencies(),
        false,
        oversees,
        like.framework());
  }

  private static String casePage(Scenes scenes) {
    return casePage(scenes, scenes.view());
  }

  private static String casePage(Scenes scenes, CaseView view) {
    return Render.page(
        "cases/case.vm",
        CaseHead.page(scenes.caller(), view.title()),
        new OneScreen(view).page(true));
  }

  private static String stepsPage(Scenes scenes) {
    CaseView view = scenes.view();
    return Render.page(
        "cases/steps.vm", CaseHead.below(view, "Steps"), new CasePages(view).steps());
  }

  private static String papersPage(CaseView view) {
    return Render.page(
        "cases/papers.vm", CaseHead.below(view, "Papers"), new CasePages(view).steps("/papers"));
  }
}
