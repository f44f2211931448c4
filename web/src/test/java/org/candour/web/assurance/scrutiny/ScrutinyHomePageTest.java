package org.candour.web.assurance.scrutiny;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.rendered;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.assurance.scrutiny.ScrutinyWorkspace;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.reporting.figures.PolicyWords.Share;
import org.candour.application.reporting.late.LateCounts;
import org.candour.application.reporting.late.LateItem.Kind;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.tasks.Task.Standing;
import org.candour.web.CasePageFixture;
import org.candour.web.RecordCopy;
import org.candour.web.cases.DueLabel;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The scrutineer's home page")
class ScrutinyHomePageTest {
  @Test
  void counts_each_partnership_on_its_own_card_and_each_type_by_its_own_limit() {
    Caller first = CasePageFixture.any().caller(PrimaryRole.SCRUTINEER);
    Caller second =
        RecordCopy.with(
            first, "user", new TenantUser(new PartnershipId("southshire"), first.user().person()));
    Map<TenantUser, LateCounts> late =
        Map.of(
            first.user(),
                new LateCounts(Map.of(new LateCounts.Key(Kind.REVIEW, Standing.OVERDUE), 4L)),
            second.user(),
                new LateCounts(
                    Map.of(new LateCounts.Key(Kind.REVIEW, Standing.OVERDUE, true), 1L)));
    List<Share> shares =
        List.of(
            new Share("Adult", 1, 1, "referral was considered within 3 months"),
            new Share("Child", 2, 3, "were completed within 15 days"));

    ScrutinyHomePage page =
        ScrutinyHomePage.of(
            List.of(workspace(first), workspace(second)),
            user -> Optional.ofNullable(late.get(user)),
            user -> user.equals(first.user()) ? shares : List.of(),
            LondonTime.dayOf(CasePageFixture.NOW));

    assertThat(rendered("scrutiny/home.vm", page))
        .containsSubsequence(
            "cd-scrutiny-card",
            "4 reviews are overdue.",
            "In the last 12 months, the only referral was considered within 3 months. 2 of 3 were completed within 15 days.",
            "cd-scrutiny-card\"",
            "1 review has an overdue task.")
        .doesNotContain("5 reviews", "more review", "govuk-tag--grey");
  }

  private static ScrutinyWorkspace workspace(Caller caller) {
    return new ScrutinyWorkspace(caller, List.of(), List.of(), false, List.of(), List.of());
  }

  @Test
  void does_not_call_a_missed_target_overdue_and_says_when_undated_work_is_needed() {
    LocalDate today = LondonTime.dayOf(CasePageFixture.NOW);
    var target =
        new ScrutinyWorkspace.Task(
            ScrutinyWorkspace.TaskKind.CASE,
            "T-1",
            "Answer",
            "T-1",
            Optional.of(today.minusDays(1)),
            0,
            false,
            Optional.empty());
    var undated = RecordCopy.with(target, "due", Optional.empty());

    assertThat(ScrutinyHomePage.due(target, today)).isEqualTo(new DueLabel("Past target", "soon"));
    assertThat(ScrutinyHomePage.due(RecordCopy.with(target, "overdue", true), today))
        .isEqualTo(new DueLabel("Overdue", "late"));
    assertThat(
            ScrutinyHomePage.due(
                RecordCopy.with(target, "due", Optional.of(today.plusDays(1))), today))
        .isEqualTo(new DueLabel("Due tomorrow", "soon"));
    assertThat(
            ScrutinyHomePage.due(
                RecordCopy.with(undated, "neededBy", Optional.of(today.plusDays(2))), today))
        .isEqualTo(new DueLabel("Needed by 18 Mar", ""));
  }
}
