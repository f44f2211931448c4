package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.demo.ReportingFixture.user;
import static org.candour.deploy.publication.PublishingCase.done;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.store.history.HistoryRepository;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.meetings.RecurringDutyProjector;
import org.candour.application.people.admin.TenantProvisioner;
import org.candour.application.reporting.periodreports.ReportKey;
import org.candour.application.reporting.summary.PastReviewSummariser;
import org.candour.config.BundledFrameworks;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.engine.summary.ActionSummary;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@DisplayName("The board paper")
class BoardPaperTest {
  @Test
  void lists_a_rapid_review_that_fell_overdue_in_the_last_reporting_year() throws Exception {
    TenantUser unit = user("mk-together", "grace-adeyemi");
    ReportingFixture fixture = new ReportingFixture("mk-together");
    try {
      fixture.advance(
          Duration.between(fixture.casework.now(), Instant.parse("2027-04-01T09:00:00Z")));
      new RecurringDutyProjector(
              fixture.installation.store(), fixture.demo.cache, fixture.demo.clock)
          .rebuild(unit.partnership());
      GeneratedPaper paper =
          done(
              fixture
                  .casework
                  .boardOverview()
                  .paperWith(unit, "I have asked each owner what they need."));
      assertThat(paper.toString())
          .containsSubsequence(
              "are overdue.",
              "Reviews",
              "MK-2026-0004",
              "The last 12 months",
              "Overdue, not yet",
              "2 April 2026 to 1 April 2027");
      assertThat(
              fixture
                  .casework
                  .periodReports()
                  .paper(unit, new ReportKey("child-death-highlight-report", "2027-01"))
                  .orElseThrow()
                  .toString())
          .as("for a group with no members")
          .contains("Child Death Group")
          .doesNotContain("MK-2026-0004", "text=Child Death Group highlight report");
    } finally {
      fixture.close();
    }
  }

  @Test
  void lists_unfinished_imported_reviews_that_are_past_their_limit() throws Exception {
    try (ReportingFixture fixture = new ReportingFixture("mk-together", "kent")) {
      assertThat(lateImports(fixture, user("mk-together", "grace-adeyemi")))
          .containsExactly("OLD-1 Overdue 2025-02", "OLD-2 Past its target date 2025-07");
      assertThat(lateImports(fixture, user("kent", "diane-whitlock")))
          .containsExactly("OLD-1 Overdue 2025-02", "OLD-2 Overdue 2025-07");
      assertThat(fixture.casework.late().list(user("mk-together", "dev-sandhu")).toString())
          .doesNotContain("OLD-");
    }
  }

  private static List<String> lateImports(ReportingFixture fixture, TenantUser unit) {
    String type =
        fixture.casework.partnerships().caller(unit).orElseThrow().framework().caseTypes().stream()
            .filter(
                each ->
                    PastReviewSummariser.outcomes(each).stream()
                        .anyMatch(option -> option.id().equals("lcspr")))
            .findFirst()
            .orElseThrow()
            .id();
    LocalDate old = LocalDate.of(2025, 1, 20);
    fixture
        .installation
        .store()
        .inTransactionWithRetry(
            tx -> {
              tx.repository(HistoryRepository.class)
                  .save(
                      unit.partnership(),
                      List.of(
                          unfinished(1, type, "", old),
                          unfinished(2, type, "lcspr", old),
                          unfinished(3, type, "lcspr", ReportingFixture.TODAY.minusMonths(4)),
                          unfinished(4, type, "", ReportingFixture.TODAY)));
              return true;
            });
    return fixture.casework.late().list(unit).orElseThrow().items().stream()
        .filter(item -> item.source().startsWith("OLD-"))
        .map(
            item ->
                item.source()
                    + " "
                    + item.statusText()
                    + " "
                    + YearMonth.from(item.dates().orElseThrow().first()))
        .toList();
  }

  private static PastReview unfinished(
      int number, String type, String outcome, LocalDate received) {
    Optional<LocalDate> none = Optional.empty();
    return new PastReview(
        "%026d".formatted(number),
        "OLD-" + number,
        type,
        "",
        outcome,
        new PastReview.Dates(
            received,
            outcome.isEmpty() ? none : Optional.of(received.plusDays(7)),
            none,
            none,
            none,
            none),
        List.of(),
        "",
        "",
        ReportingFixture.TODAY,
        List.of(),
        PastReview.State.UNFINISHED,
        Optional.empty());
  }

  @Test
  void a_highlight_report_under_an_earlier_policy_quotes_unpublished_actions() throws Exception {
    TenantUser unit = user("mk-together", "grace-adeyemi");
    try (ReportingFixture fixture = new ReportingFixture("kent")) {
      fixture
          .installation
          .store()
          .inTransactionWithRetry(
              tx -> {
                TenantProvisioner.open(
                    tx,
                    unit.partnership(),
                    BundledFrameworks.framework(unit.partnership(), 5),
                    ByteString.utf8(
                        new String(
                            BundledFrameworks.text(unit.partnership(), 5), StandardCharsets.UTF_8)),
                    DemoFixture.START);
                return true;
              });
      DemoPeopleFixture.open(
          fixture.installation, fixture.casework, fixture.demo.clock, "mk-together");
      fixture.importReviews(
          unit,
          1,
          "adult-rapid-review",
          "sar",
          LocalDate.of(2024, 5, 6),
          ActionSummary.Status.IN_PROGRESS);

      assertThat(
              fixture
                  .casework
                  .periodReports()
                  .paper(unit, new ReportKey("review-highlight-report", "2026-01"))
                  .orElseThrow()
                  .toString())
          .contains("What is late", "Agree a protocol", "OFFICIAL-SENSITIVE")
          .doesNotContain("confidential, and so");
    }
  }

  @Test
  void takes_text_from_a_chair_who_holds_a_post() throws Exception {
    try (ReportingFixture fixture = new ReportingFixture("dudley", "stockport", "kent")) {
      assertThat(
              List.of(
                  user("dudley", "robert-okafor"),
                  user("stockport", "judith-mayer"),
                  user("kent", "steven-barnes")))
          .allMatch(chair -> fixture.casework.boardOverview().takesChairText(chair).orElseThrow());
      assertThat(fixture.casework.boardOverview().takesChairText(user("dudley", "denise-harper")))
          .isNotEqualTo(Optional.of(true));
    }
  }
}
