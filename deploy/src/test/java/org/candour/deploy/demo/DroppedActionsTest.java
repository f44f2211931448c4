package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.agreeActions;
import static org.candour.deploy.fixture.Commands.agreed;
import static org.candour.deploy.fixture.Values.user;

import java.time.Duration;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.candour.application.Casework;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.reporting.board.PaperBlock;
import org.candour.application.reporting.board.PaperLayout;
import org.candour.application.reporting.late.LateItem;
import org.candour.application.reporting.late.LateList;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.benchmark.StatementMeter;
import org.candour.deploy.database.DatabaseLogin;
import org.candour.domain.journal.ActionPlanEvent.ActionReported.Progress;
import org.candour.engine.summary.ActionSummary;
import org.candour.persistence.CloseableStore;
import org.candour.persistence.StandaloneStoreFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("Of the actions that were dropped since the board met, Overview")
class DroppedActionsTest {
  private static final TenantUser UNIT = user("mk-together", "grace-adeyemi");
  private static final TenantUser OWNER = user("mk-together", "dev-sandhu");
  private static final TenantUser CONFLICTED = user("mk-together", "helen-marsh");
  private static final LocalDate TODAY = ReportingFixture.TODAY;
  private static final String CASE = "MK-2026-0003";

  @AutoClose private final ReportingFixture fixture = new ReportingFixture("mk-together");

  @Test
  void reads_no_more_rows_for_hundreds_and_still_counts_them() {
    importDropped(1);
    long overview = rowsRead(node -> assertThat(node.boardOverview().today(UNIT)).isPresent());
    long whole = rowsRead(node -> assertThat(node.late().list(UNIT)).isPresent());

    importDropped(299);

    assertThat(rowsRead(node -> assertThat(node.late().list(UNIT)).isPresent()))
        .isGreaterThan(whole + 299);
    assertThat(rowsRead(node -> assertThat(node.boardOverview().today(UNIT)).isPresent()))
        .isLessThan(overview + 30);
    assertThat(overview(UNIT)).contains("300 actions not named here");
  }

  @Test
  void names_the_newest_and_counts_the_rest_but_none_in_a_conflict() {
    for (int number = 1; number <= 4; number++) {
      String text = "Audit rota " + number + ".";
      fixture.onCase(
          UNIT, CASE, agreeActions(agreed(text, "icb", TODAY.plusDays(number - 1))), NOW);
      fixture.advance(Duration.ofDays(1));
      String id =
          wholeList(UNIT).items().stream()
              .filter(item -> item.title().equals(text))
              .map(LateItem::id)
              .findFirst()
              .orElseThrow();
      fixture.reportAction(OWNER, CASE, id, Progress.CANNOT, "The funding ended.");
      fixture.onCase(UNIT, CASE, new ActionCommand.AnswerAction(id, true, Optional.empty()), NOW);
      assertThat(overview(UNIT)).contains(text, "The funding ended.");
    }

    assertThat(overview(UNIT))
        .contains("Audit rota 2.", "1 action not named here")
        .doesNotContain("Audit rota 1.");
    assertThat(wholeList(UNIT).items()).map(LateItem::title).contains("Audit rota 1.");
    fixture.declareConflict(UNIT, CASE, CONFLICTED.person());
    assertThat(overview(CONFLICTED)).doesNotContain("Audit rota", "not named here");
  }

  private void importDropped(int count) {
    fixture.importPublished(
        UNIT,
        count,
        "child-rapid-review",
        "lcspr",
        TODAY.minusMonths(7),
        ActionSummary.Status.CLOSED);
  }

  private LateList wholeList(TenantUser reader) {
    return fixture.casework.late().list(reader).orElseThrow();
  }

  /** Returns the lines about actions, and verifies that the verdict is that of the whole list. */
  private String overview(TenantUser reader) {
    PaperLayout page = fixture.casework.boardOverview().today(reader).orElseThrow().paper();
    assertThat(page.ofKind(PaperBlock.Kind.VERDICT).map(PaperBlock::note))
        .containsExactly(wholeList(reader).counts().remainder());
    return page.ofKind(PaperBlock.Kind.OWED_ACTIONS).map(PaperBlock::rows).toList().toString();
  }

  /** Measures a second request, because the first counts the stored figures. */
  private long rowsRead(Consumer<Casework> request) {
    DatabaseLogin login = fixture.installation.database().runtime();
    try (CloseableStore store =
        StandaloneStoreFactory.open(
            StatementMeter.install(login.url()), login.user(), login.password(), 2)) {
      Casework node =
          new Casework(
              store,
              new ReferenceDataCache(InstallationFixture.TEXTS),
              InstantSource.fixed(DemoFixture.START.plusSeconds(60)),
              DemoFixture.STORAGE);
      request.accept(node);
      List<StatementMeter.Sent> sent = StatementMeter.during(() -> request.accept(node));
      return sent.stream().mapToLong(StatementMeter.Sent::rows).sum();
    }
  }
}
