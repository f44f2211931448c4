package org.candour.api.frameworks;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.json.JsonBody;
import org.candour.casework.moves.TrialView;
import org.candour.casework.store.moves.Trials.TrialRow;
import org.candour.engine.trial.Difference;

/**
 * The findings so far of a dry run: what a policy would change for open cases.
 *
 * @param sha256 the hex digest of the policy text used
 * @param others the number of changed or unmigratable cases that the caller cannot access
 */
public record RunningCasesBody(
    TrialRow.State state,
    String sha256,
    String by,
    Instant startedAt,
    int cases,
    int done,
    int there,
    int same,
    int others,
    List<Change> changes,
    List<Staying> staying)
    implements JsonBody {

  /**
   * A difference and the cases it affects.
   *
   * @param unnamed anonymous counts of the other affected cases, given to users asked to approve
   *     the policy
   */
  public record Change(
      Difference.Kind kind,
      String says,
      String review,
      String step,
      String rule,
      Optional<String> owes,
      Optional<String> by,
      boolean overdue,
      List<Case> cases,
      List<Unnamed> unnamed) {
    static Change of(TrialView.ChangeView its) {
      return new Change(
          its.kind(),
          its.says(),
          its.review(),
          its.step(),
          its.rule(),
          said(its.owes()),
          said(its.by()),
          its.overdue(),
          its.cases().stream().map(one -> new Case(one.reference(), one.from(), one.to())).toList(),
          its.unnamed().stream()
              .map(some -> new Unnamed(some.cases(), some.from(), some.to()))
              .toList());
    }
  }

  /** A case with its old and new due dates. */
  public record Case(String reference, Optional<LocalDate> from, Optional<LocalDate> to) {}

  /** A count of cases that the caller cannot access, with their old and new due dates. */
  public record Unnamed(int cases, Optional<LocalDate> from, Optional<LocalDate> to) {}

  /** A reason why cases cannot currently be migrated. */
  public record Staying(String says, Optional<String> remedy, List<String> cases, int unnamed) {}

  private static Optional<String> said(String text) {
    return Optional.of(text).filter(its -> !its.isEmpty());
  }

  public static RunningCasesBody of(TrialView view) {
    return new RunningCasesBody(
        view.state(),
        view.textHash().hex(),
        view.by(),
        view.startedAt(),
        view.cases(),
        view.done(),
        view.there(),
        view.same(),
        view.others(),
        view.changes().stream().map(Change::of).toList(),
        view.staying().stream()
            .map(
                its -> new Staying(its.says(), said(its.remedy()), its.references(), its.unnamed()))
            .toList());
  }
}
