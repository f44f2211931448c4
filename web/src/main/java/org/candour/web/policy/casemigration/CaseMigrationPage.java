package org.candour.web.policy.casemigration;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.lists.ListRows;
import org.candour.application.policy.casemigration.CaseMigrationView;
import org.candour.application.policy.casemigration.DryRunRepository.TrialRow;
import org.candour.application.policy.casemigration.DryRunView;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.AtInstant;
import org.candour.web.common.Pager;

/**
 * View model of the dry run and case migration for a published version.
 *
 * @param canDryRun whether the user may start a dry run
 * @param canMigrate whether the user may migrate cases now
 * @param unavailableReason why migration is unavailable; empty if it is available
 * @param all the number of eligible cases, as text
 * @param rows the cases that would change, for selection
 * @param moving the migration's progress; empty if none has been started
 */
public record CaseMigrationPage(
    int version,
    String action,
    boolean canDryRun,
    boolean canMigrate,
    String unavailableReason,
    String all,
    DryRunPage trial,
    List<Row> rows,
    Pager pager,
    List<Progress> moving) {
  private static final int SIZE = 50;

  /** A case and all the changes to it. */
  public record Row(String reference, String href, List<String> changes) {}

  /**
   * The progress of a migration.
   *
   * @param staying the cases that stay on their version, with the reasons
   */
  public record Progress(
      boolean running, String message, int percent, List<UnmigratedCase> staying, String others) {}

  /** A case that stays on its version. */
  public record UnmigratedCase(String reference, String href, String why) {}

  /** The request state and permissions from which the page is built. */
  record PageContext(
      int version,
      String base,
      boolean canMigrate,
      boolean canDryRun,
      String unavailableReason,
      int page) {}

  static CaseMigrationPage of(
      PageContext context, Optional<DryRunView> trial, Optional<CaseMigrationView> move) {
    boolean moving = move.filter(view -> view.waiting() > 0).isPresent();
    boolean tried = trial.filter(view -> view.state() == TrialRow.State.DONE).isPresent();
    String address = context.base() + "/policy/versions/" + context.version() + "/cases";
    ListRows.Page<Row> rows = rows(context, trial);
    long eligible = rows.total() + trial.map(DryRunView::same).orElse(0);
    return new CaseMigrationPage(
        context.version(),
        address,
        context.canDryRun(),
        context.canMigrate()
            && tried
            && !moving
            && context.unavailableReason().isEmpty()
            && eligible > 0,
        context.unavailableReason(),
        DryRunChangeLine.cases(eligible),
        trial.map(view -> DryRunPage.of(view, context.base())).orElseGet(DryRunPage::none),
        rows.rows(),
        Pager.of(rows, address + "?page="),
        move.map(view -> progress(view, context.base())).stream().toList());
  }

  private static ListRows.Page<Row> rows(PageContext context, Optional<DryRunView> trial) {
    List<String> named = trial.map(DryRunView::named).orElse(List.of());
    int from = Math.min(named.size(), (context.page() - 1) * SIZE);
    return new ListRows.Page<>(
        named.subList(from, Math.min(named.size(), from + SIZE)).stream()
            .map(reference -> row(context, trial.orElseThrow(), reference))
            .toList(),
        context.page(),
        SIZE,
        named.size());
  }

  private static Row row(PageContext context, DryRunView trial, String reference) {
    return new Row(
        reference,
        context.base() + "/cases/" + reference,
        trial.changes().stream()
            .filter(
                change -> change.cases().stream().anyMatch(c -> c.reference().equals(reference)))
            .map(change -> change.describe() + ".")
            .toList());
  }

  private static Progress progress(CaseMigrationView move, String base) {
    long all = move.waiting() + move.moved() + move.refused() + move.stopped();
    boolean running = move.waiting() > 0;
    String begun =
        " "
            + move.by()
            + " started the move on "
            + new AtInstant(move.startedAt()).displayText()
            + ".";
    long others = move.refused() - move.staying().size();
    return new Progress(
        running,
        describe(move, all) + begun,
        all == 0 ? 100 : (int) (100 * (all - move.waiting()) / all),
        move.staying().stream()
            .map(
                stays ->
                    new UnmigratedCase(
                        stays.reference(), base + "/cases/" + stays.reference(), stays.why()))
            .toList(),
        others > 0
            ? DryRunChangeLine.cases(others)
                + " that you cannot see "
                + Plural.choose(
                    others,
                    "also stays on its current version.",
                    "also stay on their current version.")
            : "");
  }

  private static String describe(CaseMigrationView move, long total) {
    if (move.waiting() > 0) {
      return move.moved() + " of " + Plural.count(total, "case") + " moved so far.";
    }
    String moved = Plural.count(move.moved(), "case was", "cases were") + " moved to this version.";
    return move.stopped() == 0
        ? moved
        : moved
            + " The move was stopped with "
            + Plural.count(move.stopped(), "case")
            + " remaining.";
  }
}
