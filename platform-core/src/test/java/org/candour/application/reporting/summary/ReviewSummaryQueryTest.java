package org.candour.application.reporting.summary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.candour.application.Commands;
import org.candour.application.PanelFixture;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.ActionReportCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.store.summary.SummaryRepository;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.time.LondonTime;
import org.candour.engine.summary.CaseSummary;
import org.candour.engine.summary.ReviewSummary;
import org.candour.persistence.HistoryRows;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("Summaries of reviews")
class ReviewSummaryQueryTest {
  private static final LocalDate AGREED = LondonTime.dayOf(TestStore.NOW);

  private static String caseWithAction(PanelFixture panel) {
    String reference = panel.refer("officer", PanelFixture.referral("police"));
    panel.onCase(
        "manager",
        reference,
        new ActionCommand.AgreeActions(
            "review-1",
            Optional.empty(),
            Optional.empty(),
            Optional.of("Tell each other sooner."),
            List.of(
                new ActionCommand.AgreeActions.Agreed(
                    "Answer within an hour.", "police", Optional.empty(), AGREED.plusDays(10)))));
    return reference;
  }

  private static ReviewSummaries read(PanelFixture panel, String person) {
    return new QueryRunner(panel.db().store(), TestStore.newCache(), panel::now)
        .read(panel.user(person), request -> new ReviewSummaryQuery(request).read())
        .orElseThrow();
  }

  @Test
  void follow_the_case_and_give_its_values_as_at_an_earlier_day(TestStore db) {
    PanelFixture panel = PanelFixture.appointed(db);
    String reference = caseWithAction(panel);
    assertThat(read(panel, "manager").reviews().get(0).actions().get(0).isOpen()).isTrue();
    PanelFixture later = new PanelFixture(db, TestStore.NOW.plus(Duration.ofDays(5)));
    done(
        later
            .casework()
            .actions()
            .report(
                later.user("manager"),
                reference,
                new ActionReportCommand.ReportAction(
                    "action-1", ActionPlanEvent.ActionReported.Progress.DONE, "It is in use."),
                CommandOptions.now()));

    later = new PanelFixture(db, TestStore.NOW.plus(Duration.ofDays(20)));
    later.onCase(
        "manager", reference, new ActionCommand.AnswerAction("action-1", true, Optional.empty()));

    ReviewSummaries rebuilt = read(later, "manager");

    ReviewSummary review = rebuilt.reviews().get(0);
    assertThat(read(later, "manager").reviews()).as("as stored").containsExactly(review);
    assertThat(review.recommendations()).hasSize(1);
    assertThat(review.actions().get(0).done()).as("when signed off").contains(AGREED.plusDays(20));
    assertThat(review.actions().get(0).onTime()).contains(false);
    assertThat(review.actions().get(0).agreed()).isEqualTo(AGREED);
    ReviewSummaries before = rebuilt.asAt(AGREED.plusDays(19));
    assertThat(before.reviews().get(0).actions().get(0).isOverdue(before.day())).isTrue();
    assertThat(rebuilt.asAt(AGREED.minusDays(1)).reviews()).isEmpty();
  }

  @Test
  void are_not_read_for_a_period_after_their_case_was_settled(TestStore db) {
    PanelFixture panel = PanelFixture.appointed(db);
    String running = caseWithAction(panel);
    String id = db.openCase(db.here());
    db.run(tx -> HistoryRows.settle(tx, db.here(), id));
    Function<LocalDate, List<String>> since =
        day ->
            new QueryRunner(db.store(), TestStore.newCache(), panel::now)
                    .read(
                        panel.user("manager"),
                        request -> new ReviewSummaryQuery(request).readSince(day))
                    .orElseThrow()
                    .reviews()
                    .stream()
                    .map(ReviewSummary::reference)
                    .toList();

    assertThat(since.apply(AGREED)).containsExactly(HistoryRows.SETTLED, running);
    assertThat(since.apply(AGREED.plusDays(1))).containsExactly(running);
  }

  @Test
  void add_a_settled_case_to_the_tally_once_and_take_it_out_again(TestStore db) {
    String id = db.openCase(db.here());
    YearMonth month = YearMonth.from(HistoryRows.DAY);
    Supplier<SummaryRepository.Timeliness> tally =
        () -> db.repository(SummaryRepository.class).settledTimeliness(db.here(), month, month);

    db.run(tx -> HistoryRows.settle(tx, db.here(), id));
    db.run(tx -> HistoryRows.settle(tx, db.here(), id));
    assertThat(tally.get()).isEqualTo(new SummaryRepository.Timeliness(1, 0));

    CaseSummary withoutReviews =
        new CaseSummary(
            List.of(), Map.of(), false, false, Optional.empty(), List.of(), Optional.empty());
    db.run(
        tx ->
            tx.repository(SummaryRepository.class)
                .put(db.here(), tx.cases().byId(db.here(), id).orElseThrow(), withoutReviews));
    assertThat(tally.get()).isEqualTo(new SummaryRepository.Timeliness(0, 0));
  }

  @Test
  void say_who_may_open_a_row_and_count_a_conflict_of_interest(TestStore db) {
    PanelFixture panel = PanelFixture.appointed(db);
    panel.appoint("teacher", "schools", "agency", Optional.empty());
    String reference = caseWithAction(panel);
    ReviewSummary review = read(panel, "manager").reviews().get(0);
    assertThat(read(panel, "manager").canOpen(review)).isTrue();
    assertThat(read(panel, "nurse").canOpen(review)).isTrue();
    assertThat(read(panel, "teacher").access(review)).isEqualTo(ReviewSummaries.Access.COUNTED);

    panel.changeAccess("manager", reference, Commands.conflict("nurse", "A neighbour."));

    assertThat(read(panel, "nurse").access(review)).isEqualTo(ReviewSummaries.Access.CONFLICT);
    assertThat(read(panel, "nurse").canSee(review)).isFalse();
    assertThat(read(panel, "nurse").includingConflicts()).hasSize(1);
  }

  @Test
  void are_rebuilt_once_a_deadline_has_passed(TestStore db) {
    PanelFixture panel = PanelFixture.appointed(db);
    caseWithAction(panel);
    Instant deadline = storedAfterReading(panel).expires().orElseThrow();

    assertThat(storedAfterReading(new PanelFixture(db, deadline)).hasExpired(deadline)).isFalse();
  }

  private static CaseSummary storedAfterReading(PanelFixture panel) {
    String subject = read(panel, "manager").reviews().get(0).subject();
    return panel
        .casework()
        .history()
        .queries()
        .read(
            panel.user("manager"),
            request ->
                request
                    .tx()
                    .repository(SummaryRepository.class)
                    .current(request.partnership(), LocalDate.EPOCH))
        .orElseThrow()
        .get(subject);
  }
}
