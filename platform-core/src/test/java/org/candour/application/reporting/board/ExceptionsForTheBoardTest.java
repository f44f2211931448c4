package org.candour.application.reporting.board;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.candour.application.PanelFixture;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.summary.SummaryRepository;
import org.candour.application.reporting.exceptions.ExceptionCounts;
import org.candour.application.reporting.exceptions.ExceptionList;
import org.candour.application.reporting.exceptions.ExceptionQuery;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.application.reporting.summary.SummaryProjector;
import org.candour.domain.time.LondonTime;
import org.candour.engine.summary.CaseSummary;
import org.candour.engine.summary.ExceptionItem;
import org.candour.engine.summary.ExceptionItem.Detail;
import org.candour.engine.summary.ExceptionItem.Kind;
import org.candour.engine.summary.OwingParty;
import org.candour.engine.summary.ReviewExceptions;
import org.candour.engine.summary.ReviewSummary;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("The board's list and counts of exceptions")
class ExceptionsForTheBoardTest {
  private static final LocalDate TODAY = LondonTime.dayOf(TestStore.NOW);

  private static ExceptionItem settled(Detail detail, LocalDate day) {
    return item(detail, day, Optional.of(new ExceptionItem.Settlement(day, day, "")));
  }

  private static ExceptionItem owed(Detail detail, LocalDate day) {
    return item(detail, day, Optional.empty());
  }

  private static ExceptionItem item(
      Detail detail, LocalDate day, Optional<ExceptionItem.Settlement> settlement) {
    return new ExceptionItem(
        detail, "", "", new OwingParty("agency:police", ""), day, Optional.empty(), settlement);
  }

  private static ReviewSummary review(String id, String reference, ReviewSummary.Kind kind) {
    return new ReviewSummary(
        id,
        reference,
        "review-1",
        kind,
        "rapid",
        "Rapid",
        "",
        TODAY.minusDays(60),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.of(TODAY.minusDays(40)),
        Optional.empty(),
        List.of(),
        List.of());
  }

  private static void store(TestStore db, String reference, ExceptionItem... items) {
    store(db, db.openCase(db.here()), reference, List.of(items));
  }

  private static void store(TestStore db, String id, String reference, List<ExceptionItem> items) {
    ReviewSummary review =
        review(id, reference, ReviewSummary.Kind.REVIEW)
            .withExceptions(
                new ReviewExceptions(
                    Set.of(Kind.DISAGREEMENT, Kind.DEPARTURE, Kind.RETURN_LATE),
                    items,
                    List.of(),
                    List.of(
                        new ReviewExceptions.TimelyReturn(
                            new OwingParty("agency:police", ""), TODAY))));
    db.run(
        tx ->
            tx.repository(SummaryRepository.class)
                .put(
                    db.here(),
                    tx.cases().byId(db.here(), id).orElseThrow(),
                    new CaseSummary(
                        List.of(review),
                        Map.of(),
                        false,
                        false,
                        Optional.empty(),
                        List.of(),
                        Optional.empty())));
  }

  private static <T> T read(PanelFixture panel, Function<RequestContext, T> query) {
    return new QueryRunner(panel.db().store(), TestStore.newCache(), panel::now)
        .read(panel.user("manager"), query)
        .orElseThrow();
  }

  private static ExceptionCounts counts(RequestContext request) {
    SummaryProjector records = new ReviewSummaryQuery(request).projector();
    return new StoredFigures(records).year(records.countedActive()).exceptions().orElseThrow();
  }

  @Test
  void the_ten_newest_reviews_are_named_and_the_rest_are_only_counted(TestStore db) {
    PanelFixture panel = PanelFixture.appointed(db);
    for (int age = 1; age <= 12; age++) {
      store(
          db,
          "R" + age,
          settled(Detail.MEMBER_DISSENT, TODAY.minusDays(age)),
          settled(Detail.RETURN_LATE, TODAY));
    }
    store(
        db,
        "COUNTED",
        settled(Detail.AUDIT_VERDICT, TODAY),
        settled(Detail.OVERRIDE_ELSEWHERE, TODAY));

    ExceptionList list =
        read(panel, request -> new ExceptionQuery(request).sinceBoardMet()).orElseThrow();
    ExceptionCounts counts = read(panel, ExceptionsForTheBoardTest::counts);

    assertThat(list.rows())
        .extracting(ExceptionList.Row::reference)
        .containsExactly("R1", "R2", "R3", "R4", "R5", "R6", "R7", "R8", "R9", "R10");
    assertThat(list.rows()).allMatch(row -> row.lines().size() == 1);
    assertThat(list.more()).isTrue();
    assertThat(counts.of(Kind.DISAGREEMENT).detailText()).isEqualTo("Member 12, scrutineer 1");
    assertThat(counts.of(Kind.DEPARTURE).shareText()).isEqualTo("1 of 13");
    assertThat(counts.of(Kind.LIMIT_EXTENDED).countText()).isEqualTo("Not measured");
    assertThat(counts.returnsHeadline())
        .contains("Of 25 agency returns that came in or fell due, 12 were late or never sent");
  }

  @Test
  void a_case_is_not_listed_for_someone_with_a_conflict_in_it(TestStore db) {
    PanelFixture panel = PanelFixture.appointed(db);
    TenantUser conflicted = PanelFixture.manager(db, "deputy");
    String reference = panel.refer("officer", PanelFixture.referral("police"));
    PanelFixture.done(
        panel
            .casework()
            .access()
            .execute(
                panel.user("manager"),
                reference,
                new AccessCommand.DeclareConflict(conflicted.person(), "A relative."),
                CommandOptions.now()));
    String id = read(panel, request -> request.open(reference).orElseThrow().row().id());
    ExceptionItem dissent = settled(Detail.MEMBER_DISSENT, TODAY);
    store(db, id, reference, List.of(dissent));
    store(db, "OTHER", dissent);
    Function<TenantUser, List<ExceptionList.Row>> rows =
        user ->
            new QueryRunner(db.store(), TestStore.newCache(), panel::now)
                .read(
                    user,
                    request ->
                        new ExceptionQuery(request)
                            .sinceBoardMet(new ReviewSummaryQuery(request).readActive())
                            .orElseThrow()
                            .rows())
                .orElseThrow();

    assertThat(rows.apply(panel.user("manager")))
        .extracting(ExceptionList.Row::reference)
        .containsExactlyInAnyOrder(reference, "OTHER");
    assertThat(rows.apply(conflicted))
        .extracting(ExceptionList.Row::reference)
        .containsExactly("OTHER");
  }

  @Test
  void the_headline_adds_earlier_exceptions_only_while_they_are_unresolved(TestStore db) {
    PanelFixture panel = PanelFixture.appointed(db);
    LocalDate earlier = TODAY.minusYears(1);
    store(db, "NEW", owed(Detail.PANEL_DISAGREED, earlier.plusDays(1)));
    store(db, "SETTLED", settled(Detail.PANEL_DISAGREED, earlier));
    store(db, "RETURN", owed(Detail.RETURN_NOT_SENT, earlier));
    assertThat(read(panel, ExceptionsForTheBoardTest::counts).headline())
        .isEqualTo("1 of 3 reviews had an exception, apart from late returns");

    store(db, "NEGLECTED", owed(Detail.PANEL_DISAGREED, earlier));

    assertThat(read(panel, ExceptionsForTheBoardTest::counts).headline())
        .isEqualTo(
            "1 of 4 reviews had a new exception, apart from late returns, and 1 had an earlier one"
                + " still unresolved");
  }

  @Test
  void the_stored_counts_follow_a_case_that_gains_an_exception(TestStore db) {
    PanelFixture panel = PanelFixture.appointed(db);
    store(db, "R1");
    assertThat(read(panel, ExceptionsForTheBoardTest::counts).of(Kind.DISAGREEMENT).countText())
        .isEqualTo("0");

    store(db, "R2", settled(Detail.PANEL_DISAGREED, TODAY));

    assertThat(read(panel, ExceptionsForTheBoardTest::counts).of(Kind.DISAGREEMENT).countText())
        .isEqualTo("1");
  }
}
