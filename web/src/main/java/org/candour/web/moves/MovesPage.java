package org.candour.web.moves;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.casework.moves.MoveView;
import org.candour.casework.moves.TrialView;
import org.candour.casework.request.Lists;
import org.candour.casework.store.moves.Trials.TrialRow;
import org.candour.time.At;
import org.candour.web.form.ErrorSummary;
import org.candour.web.shared.Pager;

/**
 * View model of the dry run and case migration for a published version.
 *
 * @param tries whether the user may start a dry run
 * @param moves whether the user may migrate cases now
 * @param notYet why migration is unavailable; empty if it is available
 * @param all the number of eligible cases, as text
 * @param rows the cases that would change, for selection
 * @param moving the migration's progress; empty if none has been started
 */
public record MovesPage(
    int version,
    String action,
    String key,
    boolean runs,
    boolean tries,
    boolean moves,
    String notYet,
    String all,
    TrialPage trial,
    List<Row> rows,
    Pager pager,
    List<Progress> moving,
    ErrorSummary wrong) {
  private static final int SIZE = 50;

  /** A case and all the changes to it. */
  public record Row(String reference, String href, List<String> changes, boolean ticked) {}

  /**
   * The progress of a migration.
   *
   * @param staying the cases that stay on their version, with the reasons
   */
  public record Progress(
      boolean running, String says, int percent, List<Stays> staying, String others) {}

  /** A case that stays on its version. */
  public record Stays(String reference, String href, String why) {}

  /** The request state and permissions from which the page is built. */
  record Asked(
      int version,
      String base,
      String key,
      boolean runs,
      boolean tries,
      String notYet,
      int page,
      Set<String> ticked,
      ErrorSummary wrong) {}

  static MovesPage of(Asked asked, Optional<TrialView> trial, Optional<MoveView> move) {
    boolean moving = move.filter(its -> its.waiting() > 0).isPresent();
    boolean tried = trial.filter(its -> its.state() == TrialRow.State.DONE).isPresent();
    String address = asked.base() + "/policy/versions/" + asked.version() + "/cases";
    Lists.Page<Row> rows = rows(asked, trial);
    long able = rows.total() + trial.map(TrialView::same).orElse(0);
    return new MovesPage(
        asked.version(),
        address,
        asked.key(),
        asked.runs(),
        asked.tries(),
        asked.runs() && tried && !moving && asked.notYet().isEmpty() && able > 0,
        asked.notYet(),
        ChangeLine.cases(able),
        trial.map(its -> TrialPage.of(its, asked.base())).orElseGet(TrialPage::none),
        rows.rows(),
        Pager.of(rows, address + "?page="),
        move.map(its -> progress(its, asked.base())).stream().toList(),
        asked.wrong());
  }

  private static Lists.Page<Row> rows(Asked asked, Optional<TrialView> trial) {
    List<String> named = trial.map(TrialView::named).orElse(List.of());
    int from = Math.min(named.size(), (asked.page() - 1) * SIZE);
    return new Lists.Page<>(
        named.subList(from, Math.min(named.size(), from + SIZE)).stream()
            .map(reference -> row(asked, trial.orElseThrow(), reference))
            .toList(),
        asked.page(),
        SIZE,
        named.size());
  }

  private static Row row(Asked asked, TrialView trial, String reference) {
    return new Row(
        reference,
        asked.base() + "/cases/" + reference,
        trial.changes().stream()
            .filter(
                change -> change.cases().stream().anyMatch(c -> c.reference().equals(reference)))
            .map(change -> change.says() + ".")
            .toList(),
        asked.ticked().contains(reference));
  }

  private static Progress progress(MoveView move, String base) {
    long all = move.waiting() + move.moved() + move.refused() + move.stopped();
    boolean running = move.waiting() > 0;
    String begun = " " + move.by() + " began this on " + new At(move.startedAt()).words() + ".";
    long others = move.refused() - move.staying().size();
    return new Progress(
        running,
        (running
                ? move.moved() + " of " + ChangeLine.cases(all) + " go by this version so far."
                : ChangeLine.cases(move.moved())
                    + (move.moved() == 1 ? " was" : " were")
                    + " moved to this version."
                    + (move.stopped() > 0
                        ? " It was stopped before "
                            + ChangeLine.cases(move.stopped())
                            + " had their turn."
                        : ""))
            + begun,
        all == 0 ? 100 : (int) (100 * (all - move.waiting()) / all),
        move.staying().stream()
            .map(its -> new Stays(its.reference(), base + "/cases/" + its.reference(), its.why()))
            .toList(),
        others > 0
            ? ChangeLine.cases(others)
                + " that you cannot open "
                + (others == 1 ? "stays on its version too." : "stay on their version too.")
            : "");
  }
}
