package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Values.user;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.reporting.late.LateItem;
import org.candour.config.BundledFrameworks;
import org.candour.document.write.pdf.GeneratedPaper;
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
    try (ReportingFixture fixture = new ReportingFixture("mk-together")) {
      fixture.advance(
          Duration.between(fixture.casework.now(), Instant.parse("2027-04-01T09:00:00Z")));
      fixture.demo.projectDuties(unit.partnership());
      GeneratedPaper paper =
          done(
              fixture
                  .casework
                  .boardOverview()
                  .paperWith(unit, "I have asked each owner what they need."));
      assertThat(paper.toString())
          .containsSubsequence(
              "are overdue",
              "From the chair",
              "This paper asks the board to",
              "Waiting 9 months",
              "1. Consider the escalated risk:",
              "MK-2026-0002, bold=true, note=Was due 17 Jun 2026, urgent=true",
              "has no recorded decision after 10 months.",
              "It is waiting for a return from Central and North West London",
              "It is waiting for returns from 3 agencies.",
              "A national duty is overdue: Submit the serious incident notification (Council).",
              "MK-2026-0004",
              "was decided, but its report is not recorded as sent",
              "to the national Panel. It has waited",
              "has an overdue task.",
              "to check the impact of a completed action.",
              "has waited 10 months",
              "for the MK Together Team to book the meeting to sign off the action plan.",
              "It has also waited 10 months for the Review Group to complete the learning bulletin.",
              "MK-2026-0007",
              "to sign off the action plan. Its report was signed off on 21 May 2026, but is not published.",
              "for the MK Together Team to publish the report",
              "4 actions owned by ",
              "are overdue.",
              "Chapter[text=Exceptions",
              "had an exception, apart from late returns",
              "Time limit missed",
              "late or never sent",
              "The last 12 months",
              "Overdue, not yet",
              "1 report is signed off, but not published.",
              "2 April 2026 to 1 April 2027",
              "Appendix")
          .containsOnlyOnce("Its report was signed off")
          .contains(
              "to keep a promise to the family. It is 4 months past its target date of 21 November 2026.")
          .containsOnlyOnce("past its target date of")
          .as("a group answers for its decision only once it has a meeting")
          .containsSubsequence(
              "MK-2026-0002",
              "for the Local Case Review Panel to record the panel's recommendation;",
              "MK-2026-0001",
              "for the MK Together Team to book the meeting for the panel's recommendation.")
          .containsOnlyOnce("for the Local Case Review Panel to record")
          .containsOnlyOnce("RISK-2026-0001")
          .doesNotContainPattern("(A national duty is overdue: [^.]+\\.) \\1")
          .containsOnlyOnce("for the reviewer to reply to a written request")
          .contains("It has also waited 9 months for the reviewer to reply to a written request; ")
          .doesNotContain("Also:", "No due date");
      assertThat(fixture.casework.boardOverview().today(unit).orElseThrow().paper().late())
          .asString()
          .contains("No recorded decision after 10 months.")
          .containsOnlyOnce(
              "“Record the panel's recommendation” is waiting for the MK Together Team to book the meeting")
          .doesNotContain("Also:", "No due date", "RISK-2026-0001");
      assertThat(fixture.casework.late().list(unit).orElseThrow().ofKind(LateItem.Kind.REVIEW))
          .as("for a reader who cannot open the case, a type that is never false")
          .extracting(item -> item.withoutTypedText().title())
          .contains("Review", "Rapid Review (child)")
          .doesNotContain("Safeguarding Adult Review");
      assertThat(fixture.periodReport(unit, "child-death-highlight-report", "2027-01").toString())
          .as("for a group with no members")
          .containsPattern("In the work of the Child Death Group, (nothing|\\d)")
          .doesNotContain("MK-2026-0004", "text=Child Death Group highlight report");
    }
  }

  @Test
  void and_overview_name_whoever_holds_up_a_task_that_cannot_start_yet() throws Exception {
    TenantUser chair = user("dudley", "robert-okafor");
    TenantUser outsider = user("dudley", "denise-harper");
    String wait = "for the signer to sign off the rapid review report.";

    try (ReportingFixture fixture = new ReportingFixture("dudley")) {
      fixture.advance(
          Duration.between(fixture.casework.now(), Instant.parse("2027-04-01T09:00:00Z")));

      assertThat(done(fixture.casework.boardOverview().paperWith(chair, "")).toString())
          .containsOnlyOnce(wait)
          .contains("to the national Panel. It has waited 9 months " + wait)
          .as("the endorsement is asked for, and is not blamed for the unsent report")
          .containsOnlyOnce("onsider whether to endorse the outcome");
      assertThat(done(fixture.casework.boardOverview().paperWith(outsider, "")).toString())
          .contains("DU-2026-0004")
          .doesNotContain(wait, "for the Independent Chair to consider");
      assertThat(fixture.casework.boardOverview().today(chair).orElseThrow().paper().late())
          .asString()
          .containsSubsequence("DU-2026-0004", wait, "DU-2026-0001")
          .contains(
              "“Record the decision” is waiting for “Request agency returns”. 2 more tasks are late or waiting.")
          .contains(
              "“Sign off the report” is waiting for the Independent Reviewer to present the draft")
          .as("a task that can start is named only in its own row")
          .doesNotContain("to request agency returns", "It is waiting for a return");
    }
  }

  @Test
  void lists_unfinished_imported_reviews_that_are_past_their_limit() throws Exception {
    try (ReportingFixture fixture =
        new ReportingFixture(DemoFixture.withPeople("mk-together", "kent"))) {
      assertThat(lateImports(fixture, user("mk-together", "grace-adeyemi"), "child-rapid-review"))
          .containsExactly("OLD-1 Overdue 2025-02", "OLD-2 Past its target date 2025-07");
      assertThat(lateImports(fixture, user("kent", "diane-whitlock"), "rapid-review"))
          .containsExactly("OLD-1 Overdue 2025-02", "OLD-2 Overdue 2025-07");
      assertThat(fixture.casework.late().list(user("mk-together", "dev-sandhu")).toString())
          .doesNotContain("OLD-");
    }
  }

  private static List<String> lateImports(ReportingFixture fixture, TenantUser unit, String type) {

    LocalDate old = LocalDate.of(2025, 1, 20);
    fixture.installation.saveHistory(
        unit.partnership(),
        List.of(
            unfinished(1, type, "", old),
            unfinished(2, type, "lcspr", old),
            unfinished(3, type, "lcspr", ReportingFixture.TODAY.minusMonths(4)),
            unfinished(4, type, "", ReportingFixture.TODAY)));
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
    try (ReportingFixture fixture = new ReportingFixture(DemoFixture.withPeople())) {
      // The demo's care provider comes under an agency that version 5 does not have.
      ByteString policy =
          ByteString.utf8(
              new String(BundledFrameworks.text(unit.partnership(), 5), StandardCharsets.UTF_8)
                  .replace(
                      "\nagencies:\n",
                      "\nagencies:\n  other-organisations: { name: Other organisations }\n"));
      fixture.installation.provision(unit.partnership(), policy, DemoFixture.START);
      fixture.demo.seeder.addPeople(unit.partnership());
      fixture.importWithOpenActions(unit, 1, "adult-rapid-review", "sar", LocalDate.of(2024, 5, 6));

      assertThat(fixture.periodReport(unit, "review-highlight-report", "2026-01").toString())
          .contains("What is late", "Agree a protocol", "OFFICIAL-SENSITIVE")
          .doesNotContain("confidential, and so");
    }
  }

  @Test
  void takes_text_from_a_chair_who_holds_a_post() throws Exception {
    try (DemoFixture fixture = DemoFixture.withPeople("dudley", "stockport", "kent")) {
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
