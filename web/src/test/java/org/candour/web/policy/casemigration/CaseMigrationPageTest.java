package org.candour.web.policy.casemigration;

import static org.candour.web.TestPageRenderer.flowOf;
import static org.candour.web.TestPageRenderer.rendered;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.candour.application.policy.casemigration.CaseMigrationView;
import org.candour.application.policy.casemigration.DryRunRepository.TrialRow;
import org.candour.application.policy.casemigration.DryRunView;
import org.candour.engine.dryrun.CaseDifference;
import org.candour.proof.ByteString;
import org.candour.web.CasePageFixture;
import org.candour.web.RecordCopy;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.form.FormFlow;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("The page for migrating open cases to a version")
class CaseMigrationPageTest {

  private static String page(
      boolean runs,
      String unavailableReason,
      Optional<DryRunView> trial,
      Optional<CaseMigrationView> move) {
    CaseMigrationPage.PageContext asked =
        new CaseMigrationPage.PageContext(3, "/p/kent", runs, runs, unavailableReason, 1);

    FormFlow page = flowOf("casemigration/moves.vm", CaseMigrationPage.of(asked, trial, move));
    return TestPageRenderer.html(page.show(TestPageRenderer.formData("cases", "T-2")));
  }

  private static DryRunView.ChangeView change(CaseDifference.Kind kind, int cases) {
    return new DryRunView.ChangeView(
        kind,
        "Rapid review",
        "Return <what> you hold",
        "NS-H-03",
        "",
        "1 working day",
        kind == CaseDifference.Kind.SOONER,
        IntStream.rangeClosed(1, cases)
            .mapToObj(
                i ->
                    new DryRunView.TriedCase(
                        "T-" + i,
                        Optional.of(LocalDate.of(2026, 6, 10)),
                        Optional.of(LocalDate.of(2026, 6, 9))))
            .toList(),
        List.of());
  }

  private static DryRunView trial(TrialRow.State state, DryRunView.ChangeView... changes) {
    return new DryRunView(
        "version-3",
        state,
        ByteString.utf8("hash"),
        "Ann <b> Hughes",
        CasePageFixture.NOW,
        90,
        state == TrialRow.State.DONE ? 90 : 30,
        1,
        2,
        4,
        List.of(changes),
        List.of(new DryRunView.StayView("It waits.", "Answer first.", List.of("T-99"), 0)));
  }

  @Test
  void offers_a_dry_run_first() {
    String html = page(true, "", Optional.empty(), Optional.empty());
    assertTrue(html.contains("Check all live cases"), html);
    assertFalse(html.contains("Move cases to this version"), html);
    assertFalse(page(false, "", Optional.empty(), Optional.empty()).contains("name=\"do\""));
  }

  @Test
  void shows_progress_and_offers_to_stop() {
    String html = page(true, "", Optional.of(trial(TrialRow.State.RUNNING)), Optional.empty());
    assertTrue(html.contains("Checked against 30 of 90 cases."), html);
    assertTrue(html.contains("value=\"33\""), html);
    assertTrue(html.contains("value=\"stop-trying\""), html);
  }

  @Test
  void shows_what_changes_with_a_link_and_a_checkbox_for_each_case() {
    DryRunView found = trial(TrialRow.State.DONE, change(CaseDifference.Kind.SOONER, 60));
    String html = page(true, "", Optional.of(found), Optional.empty());
    assertTrue(
        html.contains(
            "60 cases: “Return &lt;what&gt; you hold” is due 1 working day earlier,"
                + " so it is due on the day of the move"),
        html);
    assertTrue(html.contains("10 June 2026, changing to 9 June 2026"), html);
    assertTrue(html.contains("And 40 more."), html);
    assertTrue(html.contains("href=\"/p/kent/cases/T-1\""), html);
    assertTrue(html.contains("4 cases that you cannot see would also change"), html);
    assertTrue(html.contains("1 case already follows this version."), html);
    assertTrue(html.contains("Move 62 cases"), html);
    assertTrue(html.contains("cases?page=2"), html);
    assertEquals(1, html.split("value=\"T-[0-9]+\" checked", -1).length - 1);
  }

  @Test
  void shows_an_approver_the_dates_of_cases_they_cannot_access() {
    DryRunView.ChangeView changeView = change(CaseDifference.Kind.LATER, 1);
    LocalDate day = LocalDate.of(2026, 6, 10);
    DryRunView.Unnamed others =
        new DryRunView.Unnamed(3, Optional.of(day), Optional.of(day.plusDays(1)));
    DryRunView.ChangeView all = RecordCopy.with(changeView, "unnamed", List.of(others));
    DryRunView found = trial(TrialRow.State.DONE, all);
    String html = page(false, "", Optional.of(found), Optional.empty());
    assertTrue(html.contains("4 cases: “Return"), html);
    assertTrue(html.contains("<li>3 cases that you cannot see"), html);
    assertTrue(html.contains("10 June 2026, changing to 11 June 2026"), html);
  }

  @Test
  void shows_what_a_draft_would_change_once_it_is_valid() {
    DryRunPage found =
        DryRunPage.of(trial(TrialRow.State.DONE, change(CaseDifference.Kind.LATER, 3)), "/p/kent");
    String html = draft(true, found);
    assertTrue(html.contains("3 cases: “Return &lt;what&gt; you hold” is due"), html);
    assertTrue(html.contains("The draft has changed since this check."), html);
    assertTrue(html.contains("value=\"try\""), html);
    assertTrue(draft(false, found).contains("href=\"/p/kent/policy/draft/checks\""));
    assertFalse(draft(false, found).contains("value=\"try\""));
  }

  private static String draft(boolean valid, DryRunPage trial) {
    return rendered(
        "casemigration/draft.vm",
        new DraftDryRunController.DraftDryRunPage(
            "Quorum", "/p/kent/policy/draft", true, true, valid, trial));
  }

  @Test
  void migrates_nothing_before_the_effective_date() {
    DryRunView found = trial(TrialRow.State.DONE, change(CaseDifference.Kind.LATER, 2));
    String html = page(true, "Cases can go by it later.", Optional.of(found), Optional.empty());
    assertTrue(html.contains("Cases can go by it later."), html);
    assertFalse(html.contains("value=\"move-all\""), html);
  }

  @Test
  void says_which_cases_stay_and_why() {
    CaseMigrationView half =
        new CaseMigrationView(
            3,
            "Ann",
            CasePageFixture.NOW,
            5,
            4,
            0,
            2,
            List.of(new CaseMigrationView.Stays("T-5", "It waits.")));
    DryRunView found = trial(TrialRow.State.DONE, change(CaseDifference.Kind.LATER, 2));
    String html = page(true, "", Optional.of(found), Optional.of(half));
    assertTrue(html.contains("4 of 11 cases moved so far."), html);
    assertTrue(html.contains("T-5</a>. It waits."), html);
    assertTrue(html.contains("1 case that you cannot see"), html);
    assertFalse(html.contains("value=\"move-all\""), html);
  }

  @ParameterizedTest
  @EnumSource(CaseDifference.Kind.class)
  void says_every_kind_of_change_in_words(CaseDifference.Kind kind) {
    String message = change(kind, 1).describe();
    assertTrue(message.startsWith("“Return <what> you hold” "), message);
    assertFalse(message.endsWith("."), message);
  }
}
