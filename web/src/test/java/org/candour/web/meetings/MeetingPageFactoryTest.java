package org.candour.web.meetings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.rendered;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.candour.application.cases.CaseView;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.MeetingViewFixture;
import org.candour.application.meetings.packs.PackStatus;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.LondonTime;
import org.candour.engine.challenges.Challenge;
import org.candour.engine.challenges.VisibleChallenge;
import org.candour.engine.meetings.ConflictOutlook;
import org.candour.engine.meetings.Invitees.Invitee;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;
import org.candour.web.CasePageFixture;
import org.candour.web.RecordCopy;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.form.FormData;
import org.candour.web.meetings.sitting.MeetingPages;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("sampled")
@DisplayName("The pages of a meeting")
class MeetingPageFactoryTest {
  @ParameterizedTest
  @MethodSource("org.candour.web.CasePageFixture#sample")
  void run_it_in_one_form_with_no_rule_code_in_the_open(CasePageFixture scenes) {
    for (Step.Decision step : scenes.advance().decidedByBodies()) {
      Document page =
          Jsoup.parse(
              MeetingPages.html(
                  scenes, scenes.meeting(step), CasePageFixture.NOW, FormData.empty()));

      Element form = page.expectFirst("form[action$=/items/i1]");
      assertThat(form.select("select[name^=where-]")).isNotEmpty();
      assertThat(form.select("[name=option]")).hasSameSizeAs(step.options());
      assertThat(form.select("[name=option][checked], [name=basis]")).isEmpty();
      assertThat(form.text()).contains("Child <F>");
      assertThat(page.select("[id]").eachAttr("id")).doesNotHaveDuplicates();
      page.select("details > div").remove();
      assertThat(page.select("main").text())
          .doesNotContain("Assumed")
          .doesNotContainPattern("[A-Z]{2}-[A-Z]-\\d\\d");
    }
  }

  @Test
  void put_the_decision_first_once_the_attendance_is_saved() {
    CasePageFixture scenes = CasePageFixture.rapidReview();
    MeetingView view = scenes.meeting(scenes.advance().decidedByBodies().get(0));

    for (boolean saved : List.of(true, false)) {
      MeetingView shown =
          RecordCopy.with(
              view,
              "status",
              saved ? view.status() : RecordCopy.with(view.status(), "present", List.of()));
      Element form =
          Jsoup.parse(MeetingPages.html(scenes, shown, CasePageFixture.NOW, FormData.empty()))
              .expectFirst("form[action$=/items/i1]");

      assertThat(form.select("#item, #attendance").eachAttr("id"))
          .isEqualTo(saved ? List.of("item", "attendance") : List.of("attendance", "item"));
      assertThat(form.expectFirst("button:not([form])").val()).as("Enter").isEqualTo("attendance");
      assertThat(form.select(".cd-attendance thead").text().contains("Interests"))
          .isEqualTo(!form.select(".cd-attendance td:eq(3)").text().isEmpty());
    }
  }

  @Test
  void offer_to_move_an_item_until_the_meeting_is_under_way() {
    CasePageFixture scenes = CasePageFixture.rapidReview();
    MeetingView view =
        RecordCopy.with(
            scenes.meeting(scenes.advance().decidedByBodies().get(0)),
            "order",
            MeetingViewFixture.order(List.of("i0", "i1")));
    Instant start = view.status().startsAt().start();

    Document before =
        Jsoup.parse(MeetingPages.html(scenes, view, start.minusSeconds(1), FormData.empty()));

    assertThat(before.select("li#agenda-i1[tabindex=-1] button[form=agenda-order]"))
        .singleElement()
        .satisfies(button -> assertThat(button.text()).startsWith("Move up: 2. "));
    assertThat(before.select("form#agenda-order[action$=/order]")).hasSize(1);
    assertThat(MeetingPages.html(scenes, view, start, FormData.empty()))
        .doesNotContain("agenda-order");
  }

  @Test
  void put_the_agenda_of_a_booked_meeting_before_its_members() {
    CasePageFixture scenes = CasePageFixture.rapidReview();
    Invitee member =
        new Invitee(new PersonId("member"), List.of("Police"), Optional.empty(), List.of());
    MeetingView view =
        RecordCopy.with(
            scenes.meeting(scenes.advance().decidedByBodies().get(0)), "expected", List.of(member));
    Instant weekBefore = view.status().startsAt().start().minus(Duration.ofDays(7));

    Document page = Jsoup.parse(MeetingPages.html(scenes, view, weekBefore, FormData.empty()));

    assertThat(page.select("main h2").eachText()).containsSubsequence("Agenda", "Attendance");
    Element members = page.expectFirst("ul[aria-label=Who is invited]");
    assertThat(members.text()).contains("Police", "No reply yet");
    assertThat(members.closest("details")).isNull();
  }

  @Test
  void offer_to_add_an_action_and_no_decision_on_an_item_for_discussion() {
    CasePageFixture scenes = CasePageFixture.rapidReview();
    MeetingView deciding = scenes.meeting(scenes.advance().decidedByBodies().get(0));
    MeetingView.CaseLabel label = deciding.label(deciding.status().items().get(0)).orElseThrow();
    MeetingView discussing =
        MeetingViewFixture.about(deciding, RecordCopy.with(label, "options", List.of()));
    Instant start = deciding.status().startsAt().start();

    assertThat(MeetingPages.html(scenes, discussing, start, FormData.empty()))
        .contains("there is no decision to record", "/T-2026-0001/actions/add");
    assertThat(MeetingPages.html(scenes, discussing, start.minusSeconds(1), FormData.empty()))
        .doesNotContain("The decision can be recorded", "/actions/add");
    assertThat(MeetingPages.html(scenes, deciding, start, FormData.empty()))
        .doesNotContain("there is no decision to record", "/actions/add");
  }

  @Test
  void say_why_items_cannot_be_moved_once_the_pack_is_sent() {
    CasePageFixture scenes = CasePageFixture.rapidReview();
    MeetingView view = scenes.meeting(scenes.advance().decidedByBodies().get(0));
    MeetingView sent =
        RecordCopy.with(view, "order", RecordCopy.with(view.order(), "fixed", Map.of("i1", "1")));
    Instant before = view.status().startsAt().start().minusSeconds(1);

    assertThat(MeetingPages.html(scenes, sent, before, FormData.empty()))
        .contains("cannot be moved");
    assertThat(MeetingPages.html(scenes, view, before, FormData.empty()))
        .doesNotContain("cannot be moved");
  }

  @Test
  void lead_from_a_case_to_its_papers_in_the_pack_that_first_had_them() {
    CasePageFixture scenes = CasePageFixture.rapidReview();
    Step.Decision step = scenes.advance().decidedByBodies().get(0);
    MeetingView view = scenes.meeting(step);
    String caseId = view.status().items().get(0).caseId();
    PackStatus pack =
        new PackStatus(3, Optional.empty(), true, Map.of(caseId, 2), Optional.empty(), false);

    assertThat(
            Jsoup.parse(
                    MeetingPages.html(scenes, view, CasePageFixture.NOW, FormData.empty(), pack))
                .expectFirst("a:containsOwn(Papers for this item)")
                .attr("href"))
        .endsWith("/packs/2#case-" + view.cases().get(caseId).reference());
  }

  @Test
  void show_what_a_scrutineer_challenges_and_where_it_is_answered() {
    CasePageFixture scenes = CasePageFixture.rapidReview();
    Step.Decision step = scenes.advance().decidedByBodies().get(0);
    assertThat(
            MeetingPages.html(
                scenes,
                challenged(
                    scenes.meeting(step), Journal.of(scenes.view().history()).known().get(0)),
                CasePageFixture.NOW,
                FormData.empty()))
        .contains(
            "Why was &lt;housing&gt; not asked?",
            "T-2026-0001/scrutiny\"",
            "Send answer",
            "Somebody &lt;says&gt; otherwise.",
            "Not a working day: Saturday");
  }

  @Test
  void say_openly_who_chairs_if_there_is_no_quorum_to_report() {
    CasePageFixture scenes = CasePageFixture.withStep("mk-together", "recommendation");
    Step.Decision step = scenes.advance().decidedByBodies().get(0);
    String html =
        MeetingPages.html(
            scenes,
            scenes.meeting(step),
            CasePageFixture.NOW.minusSeconds(86_400),
            FormData.empty());

    assertThat(Jsoup.parse(html).select(".cd-quorum > :not(details)").text())
        .startsWith("Chair The chair is not set in the policy.");
  }

  @Test
  void are_not_red_and_take_no_decision_before_the_meeting_starts() {
    CasePageFixture scenes = CasePageFixture.rapidReview();
    Step.Decision step = scenes.advance().decidedByBodies().get(0);
    assertThat(
            MeetingPages.html(
                scenes,
                scenes.meeting(step),
                CasePageFixture.NOW.minusSeconds(86_400),
                FormData.empty()))
        .contains("cd-quorum--plain")
        .doesNotContain("name=\"option\"", "name=\"where-");
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.CasePageFixture#sample")
  void offer_to_book_a_rapid_review_meeting_on_day_1(CasePageFixture scenes) {
    CaseView view = scenes.view();
    CaseMeetingsPage page = CaseMeetingsPage.of(view, link -> PackStatus.NONE);
    String html = rendered("meetings/case.vm", page);
    assertThat(page.bookings()).allSatisfy(booking -> assertThat(html).contains(booking.href()));
    if (view.assessment().reviews().get(0).type().concept().toString().contains("rapid review")) {
      assertThat(page.bookings()).isNotEmpty();
    }
  }

  private static MeetingView challenged(MeetingView meetingView, KnownEntry entry) {
    MeetingView.CaseLabel label = meetingView.cases().get("case");
    VisibleChallenge challenge =
        new VisibleChallenge(
            new Challenge(
                entry, Optional.empty(), "Why was <housing> not asked?", Optional.empty(), false),
            true,
            false);
    return MeetingViewFixture.about(
        RecordCopy.with(
            RecordCopy.with(meetingView, "closed", Optional.of("Saturday")),
            "permissions",
            new MeetingView.Permissions(true, true, false, true)),
        RecordCopy.with(label, "challenges", List.of(challenge)),
        "Somebody <says> otherwise.");
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.CasePageFixture#sample")
  void schedule_a_meeting_for_a_decision(CasePageFixture scenes) {
    CaseView view = scenes.advance().view();
    for (Step.Decision step : scenes.decidedByBodies()) {
      AgendaForm form = AgendaForm.of(view, "review-1", step.id(), List.of()).orElseThrow();
      String html = TestPageRenderer.submitted(form.flow(), FormData.empty());
      assertTrue(html.contains("Enter the date and time of the meeting"), html);
    }
  }

  @Test
  void list_the_meetings_and_call_one() {
    CasePageFixture scenes = CasePageFixture.rapidReview();
    AtInstant soon = new AtInstant(CasePageFixture.NOW.plusSeconds(86_400));
    AtInstant gone = new AtInstant(CasePageFixture.NOW.minusSeconds(864_000));
    MeetingListPage list =
        MeetingListPage.of(
            List.of(
                new ListRows.MeetingRow("b", "Body", "m1", soon, 1, Optional.of("Christmas Day")),
                new ListRows.MeetingRow("b", "Body", "m2", gone, 0, Optional.empty())),
            scenes.caller(),
            CasePageFixture.NOW,
            true);
    assertEquals(1, list.ahead().size());
    String shown = rendered("meetings/meetings.vm", list);
    assertTrue(shown.contains("In the last month"));
    assertTrue(shown.contains("not a working day: Christmas Day"));
    String html =
        TestPageRenderer.submitted(
            MeetingListController.flow(
                scenes.caller(), scenes.framework.bodies().keySet(), MeetingDateWarnings.NONE),
            FormData.empty());
    assertTrue(html.contains("Select the group that is meeting"), html);
  }

  @Test
  void say_nothing_of_a_quorum_that_the_policy_does_not_set() {
    CasePageFixture scenes = CasePageFixture.withStep("stockport", "panel-decision");
    MeetingView view = scenes.meeting(scenes.advance().decidedByBodies().get(0));

    assertThat(MeetingPages.html(scenes, view, CasePageFixture.NOW, FormData.empty()))
        .contains("name=\"where-")
        .doesNotContain("no quorum", ">Quorum<");
  }

  @Test
  void offer_to_defer_or_remove_a_case_only_to_those_who_lead_the_meeting() {
    CasePageFixture scenes = CasePageFixture.rapidReview();
    MeetingView view = scenes.meeting(scenes.advance().decidedByBodies().get(0));
    Instant start = view.status().startsAt().start();
    MeetingView asMember =
        RecordCopy.with(
            view, "permissions", new MeetingView.Permissions(true, false, false, false));

    assertThat(MeetingPages.html(scenes, view, start, FormData.empty()))
        .contains("value=\"defer\"", "value=\"remove\"");
    assertThat(MeetingPages.html(scenes, view, start.minusSeconds(1), FormData.empty()))
        .contains("value=\"remove\"")
        .doesNotContain("value=\"defer\"");
    assertThat(MeetingPages.html(scenes, asMember, start, FormData.empty()))
        .doesNotContain("value=\"defer\"", "value=\"remove\"");
  }

  @Test
  void warn_of_a_conflict_and_let_a_member_declare_one() {
    CasePageFixture scenes = CasePageFixture.rapidReview();
    MeetingView plain = scenes.meeting(scenes.advance().decidedByBodies().get(0));
    PersonId own = plain.caller().user().person();
    MeetingView view =
        RecordCopy.with(
            RecordCopy.with(
                plain,
                "expected",
                List.of(new Invitee(own, List.of("Police"), Optional.empty(), List.of()))),
            "caseItems",
            RecordCopy.with(
                plain.caseItems(),
                "conflicts",
                Map.of(
                    "i1", new ConflictOutlook(List.of(own), List.of("a health representative")))));

    assertThat(
            MeetingPages.html(
                scenes, view, CasePageFixture.NOW.minus(Duration.ofDays(9)), FormData.empty()))
        .contains(
            "has a conflict of interest in item 1",
            "its quorum will need a health representative",
            "/T-2026-0001/conflict\"");
  }

  @Test
  void give_the_reasons_of_a_challenge_in_the_item_that_decides_again() {
    CasePageFixture scenes = CasePageFixture.rapidReview();
    Step.Decision step = scenes.advance().decidedByBodies().get(0);
    MeetingView view = scenes.meeting(step);
    KnownEntry any = Journal.of(scenes.view().history()).known().get(0);
    Function<JournalEvent, KnownEntry> entry =
        event -> Journal.of(List.of(any.entry().withEvent(event))).known().get(0);
    Challenge challenge =
        new Challenge(
            entry.apply(
                new ScrutinyEvent.DecisionChallenged(
                    "review-1", step.id(), Optional.of("A-1"), Map.of())),
            Optional.of(
                new Challenge.Target(
                    scenes.view().assessment().reviews().get(0),
                    List.of(step),
                    Optional.empty(),
                    step.name())),
            "The harm was serious.",
            Optional.of(
                entry.apply(
                    new ScrutinyEvent.DecisionReopened("review-1", step.id(), 1, Map.of()))),
            false);
    MeetingView again =
        MeetingViewFixture.about(
            view,
            RecordCopy.with(
                view.cases().get("case"),
                "challenges",
                List.of(new VisibleChallenge(challenge, false, false))));

    assertThat(
            Jsoup.parse(MeetingPages.html(scenes, again, CasePageFixture.NOW, FormData.empty()))
                .expectFirst("#item")
                .text())
        .contains("Why this is being decided again", "The harm was serious.");
  }

  @Test
  void tell_late_papers_apart_from_the_pack() {
    Caller unit = CasePageFixture.rapidReview().caller();
    Instant first = CasePageFixture.NOW;
    Instant late = first.plus(Duration.ofDays(2));
    PackStatus sent =
        new PackStatus(1, Optional.of(first), true, Map.of(), Optional.of(first), false);

    assertThat(PapersPanel.of(sent, unit, "").status()).doesNotContainIgnoringCase("late");
    assertThat(PapersPanel.of(RecordCopy.with(sent, "lateWaiting", true), unit, "").next().text())
        .isEqualTo("Send the late papers");
    assertThat(PapersPanel.of(RecordCopy.with(sent, "sent", Optional.of(late)), unit, "").status())
        .isEqualTo(
            "The pack was sent on "
                + LondonTime.format(first)
                + ". Late papers were sent on "
                + LondonTime.format(late)
                + ".");
  }

  @Test
  void do_not_tell_a_conflicted_member_that_a_meeting_with_one_case_has_none() {
    CasePageFixture scenes = CasePageFixture.rapidReview();
    MeetingView whole = scenes.meeting(scenes.advance().decidedByBodies().get(0));
    MeetingView conflicted = RecordCopy.with(whole, "status", whole.status().only(Set.of()));
    MeetingView empty = RecordCopy.with(conflicted, "order", MeetingViewFixture.order(List.of()));

    assertThat(MeetingPages.withoutCases(conflicted, CasePageFixture.NOW))
        .contains("There are no cases on the agenda that you have access to.")
        .doesNotContain("To add one", "T-2026-0001");
    assertThat(MeetingPages.withoutCases(empty, CasePageFixture.NOW))
        .contains("There are no cases on the agenda. To add one");
  }
}
