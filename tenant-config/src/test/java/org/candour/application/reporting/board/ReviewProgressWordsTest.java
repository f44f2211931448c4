package org.candour.application.reporting.board;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.reporting.late.LateCounts;
import org.candour.application.reporting.late.LateItem;
import org.candour.config.PolicyFixtures;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.reports.ReportSignOff;
import org.candour.engine.summary.ReviewConcepts;
import org.candour.engine.summary.ReviewSummary;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.Task.Standing;
import org.candour.engine.tasks.TaskOwner;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("What the board is told of a late review")
class ReviewProgressWordsTest {
  private static final LocalDate DAY = LocalDate.of(2026, 9, 1);
  private static final Optional<LocalDate> MAY = Optional.of(LocalDate.of(2026, 5, 12));
  private static final String RECOMMEND = "Record the panel's recommendation";
  private static final Framework POLICY =
      PolicyFixtures.parse(PolicyFixtures.bundled("mk-together").text());

  @Test
  void a_national_duty_is_known_by_the_rule_that_sets_its_date_whatever_its_task_is_called() {
    LateItem.Line renamed = overdue("serious-incident-notification", "Tell the Panel", true);
    LateItem.Line earlierLocalDate =
        overdue("serious-incident-notification", "Tell the Panel", false);
    LateItem.Line namesake = overdue("local", "Submit the serious incident notification", false);
    LateItem item = item(renamed, earlierLocalDate, namesake);

    assertThat(signedOff(Optional.empty(), true).missedNationalDuties(item))
        .containsExactly(renamed);
  }

  @Test
  void a_report_is_called_unpublished_until_it_is_published() {
    assertThat(signedOff(Optional.empty(), true).unpublished())
        .isEqualTo("Its report was signed off on 12 May 2026, but is not published.");
    assertThat(signedOff(MAY, true).unpublished()).isEmpty();
  }

  @Test
  void a_sign_off_is_kept_from_a_reader_who_may_not_know_the_outcome() {
    assertThat(signedOff(Optional.empty(), false).unpublished()).isEmpty();
  }

  @Test
  void a_booking_is_named_only_to_a_reader_who_can_open_the_case() {
    LateItem item = item(overdue("recommendation", RECOMMEND, false));
    ReviewProgressWords words =
        with(task("recommendation", Task.Kind.BOOK, TaskOwner.BUSINESS_UNIT, "Book the meeting"));
    ReviewProgressWords booked =
        with(
            task(
                "recommendation", Task.Kind.DECIDE_AT_MEETING, TaskOwner.BUSINESS_UNIT, RECOMMEND));

    assertThat(words.mainPoint(item, item.tasks()))
        .contains("is waiting for the MK Together Team to book the meeting");
    assertThat(booked.mainPoint(item, item.tasks())).isEmpty();
    assertThat(words.onlyListedIn(item)).isEqualTo(booked.onlyListedIn(item));
  }

  @Test
  void a_sign_off_that_is_awaited_is_named_only_to_a_reader_who_can_open_the_case() {
    LateItem item = item(overdue("national-panel-outcome", "Send the outcome", true));
    TaskOwner signer = new TaskOwner("person:1", "the signer");
    ReviewProgressWords words =
        with(task("report", Task.Kind.SIGN_OFF_REPORT, signer, "Sign off the report"));

    assertThat(words.mainPoint(item, item.tasks()))
        .isEqualTo("“Send the outcome” is waiting for the signer to sign off the report.");
    assertThat(words.onlyListedIn(item).mainPoint(item, item.tasks())).isEmpty();
  }

  @Test
  void a_pause_and_a_resubmission_are_told_only_to_a_reader_who_can_open_the_case() {
    LateItem item = item(overdue("family", "Tell the family", false), overdue("a", "File", false));
    Resubmissions twice =
        new Resubmissions("the Home Office", List.of(DAY.minusMonths(2), DAY), Optional.empty());
    ReviewSummary review = signedOff(Optional.empty(), true).review();
    ReviewProgressWords words =
        new ReviewProgressWords(
            POLICY, review, true, List.of(), DAY, Optional.of(twice), Set.of("family"));

    assertThat(words.mainPoint(item, item.tasks()))
        .isEqualTo(
            "The Home Office asked on 1 July 2026 and 1 September 2026 for the report to be"
                + " resubmitted. It has not been sent again. “Tell the family” is paused, because"
                + " the family must not be approached.");
    assertThat(words.onlyListedIn(item).mainPoint(item, item.tasks()))
        .doesNotContain("resubmitted", "paused");
  }

  @Test
  void further_waits_share_one_sentence() {
    LateItem item =
        item(
            overdue("a", "File it", false),
            overdue("b", "Sign it", false),
            overdue("c", "Send it", false));
    List<Task> tasks =
        List.of(
            task("a", Task.Kind.DO, new TaskOwner("post:clerk", "the clerk"), "File it"),
            task("b", Task.Kind.DO, new TaskOwner("post:chair", "the chair"), "Sign it"),
            task("c", Task.Kind.DO, new TaskOwner("post:lead", "the lead"), "Send it"));

    assertThat(
            new ReviewProgressWords(POLICY, signedOff(MAY, true).review(), true, tasks, DAY)
                .otherWaits(item, Optional.empty(), late -> false))
        .containsExactly(
            "It has also waited 3 months for the clerk to file it; 3 months for the chair to sign it; and 3 months for the lead to send it.");
  }

  @Test
  void a_signed_off_review_does_not_wait_for_the_work_that_led_to_its_report() {
    Task appoint = task("reviewer", Task.Kind.DO, TaskOwner.BUSINESS_UNIT, "Appoint a reviewer");
    ReviewProgressWords words = signedOff(Optional.empty(), true);

    assertThat(words.sentence(appoint))
        .startsWith("The case has no record of this earlier work: Appoint a reviewer (");
    String publish =
        ReportSignOff.publishing(POLICY.pathway("child-rapid-review").orElseThrow())
            .findFirst()
            .orElseThrow()
            .id();
    assertThat(words.sentence(task(publish, Task.Kind.DO, TaskOwner.BUSINESS_UNIT, "Publish")))
        .startsWith("It has waited 3 months");
    assertThat(signedOff(Optional.empty(), false).sentence(appoint))
        .as("for a reader who may not know of the sign-off")
        .startsWith("It has waited 3 months");
    Resubmissions sentBack = new Resubmissions("the Home Office", List.of(DAY), Optional.empty());
    assertThat(
            new ReviewProgressWords(
                    POLICY, words.review(), true, List.of(), DAY, Optional.of(sentBack), Set.of())
                .sentence(appoint))
        .startsWith("It has waited 3 months");
  }

  @Test
  void the_start_and_the_reviewer_lead_to_the_report_in_each_type_of_review() {
    for (String id :
        List.of("child-rapid-review", "adult-rapid-review", "domestic-homicide-rapid-review")) {
      ReviewType type = POLICY.pathway(id).orElseThrow();

      assertThat(List.of("begin", "reviewer"))
          .as(id)
          .allMatch(step -> ReportSignOff.comesAfter(type, step));
      assertThat(ReportSignOff.publishing(type))
          .isNotEmpty()
          .noneMatch(step -> ReportSignOff.comesAfter(type, step.id()));
    }
  }

  @Test
  void a_challenge_is_told_apart_from_a_decision_that_was_sent_back() {
    LateItem challenged = unanswered("challenge 7");
    LateItem sentBack = unanswered("recommendation");

    assertThat(new LateSentences(challenged, Optional.empty(), DAY, any -> false).line().toString())
        .contains("has been challenged.");
    assertThat(new LateSentences(sentBack, Optional.empty(), DAY, any -> false).line().toString())
        .contains("has been sent back.");
    LateCounts counts = LateCounts.of(List.of(challenged, unanswered("disagreement 2"), sentBack));
    assertThat(counts.remainder())
        .isEqualTo("2 reviews have been challenged, and 1 review has been sent back.");
    assertThat(counts.count(Standing.CHALLENGED)).isEqualTo(3);
  }

  private static LateItem unanswered(String step) {
    Task task = LateItem.Line.printed(step, "Answer", "Council", Task.Timing.undated(DAY));
    return item(new LateItem.Line(task, Standing.CHALLENGED, "Awaiting a response"));
  }

  private static ReviewProgressWords with(Task task) {
    return new ReviewProgressWords(POLICY, signedOff(MAY, true).review(), true, List.of(task), DAY);
  }

  private static Task task(String step, Task.Kind kind, TaskOwner owner, String name) {
    Task.Timing timing = new Task.Timing(MAY.orElseThrow(), Optional.empty(), Optional.empty());
    return new Task("review-1", step, kind, owner, name, timing, Task.Rank.FIRST);
  }

  private static LateItem item(LateItem.Line... tasks) {
    return new LateItem(
        LateItem.Kind.REVIEW,
        "review-1",
        "Review",
        "T-1",
        "T-1",
        tasks[0].standing(),
        List.of(tasks),
        "",
        "",
        Optional.empty(),
        "");
  }

  private static LateItem.Line overdue(String step, String name, boolean national) {
    Task.Due due = Task.Due.endOf(MAY.orElseThrow());
    return new LateItem.Line(
        LateItem.Line.printed(
            step, name, "Council", Task.Timing.of(national ? due.asNational() : due)),
        Standing.OVERDUE,
        "Overdue");
  }

  private static ReviewProgressWords signedOff(Optional<LocalDate> published, boolean showsDates) {
    Set<String> outcome = ReviewConcepts.STATUTORY_OUTCOMES;
    ReviewSummary review =
        new ReviewSummary(
            "case",
            "T-1",
            "review-1",
            ReviewSummary.Kind.REVIEW,
            "child-rapid-review",
            "Rapid review",
            "rapid review",
            DAY.minusYears(1),
            Optional.of(new ReviewSummary.Decision("lcspr", "Hold a review", outcome, MAY)),
            Optional.empty(),
            MAY,
            published,
            Optional.empty(),
            Optional.empty(),
            List.of(),
            List.of());

    return new ReviewProgressWords(POLICY, review, showsDates, List.of(), DAY);
  }
}
