package org.candour.api.policy;

import static org.candour.api.common.json.JsonResponse.nonEmpty;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.policy.casemigration.DryRunRepository.TrialRow;
import org.candour.application.policy.casemigration.DryRunView;
import org.candour.engine.dryrun.CaseDifference;

/**
 * The findings so far of a dry run: what a policy would change for open cases.
 *
 * @param sha256 the hex digest of the policy text used
 * @param others the number of changed or unmigratable cases that the caller cannot access
 */
public record CaseDryRunResponse(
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
    implements JsonResponse {

  /**
   * A difference and the cases it affects.
   *
   * @param unnamed anonymous counts of the other affected cases, given to users asked to approve
   *     the policy
   */
  public record Change(
      CaseDifference.Kind kind,
      String says,
      String review,
      String step,
      String rule,
      Optional<String> owes,
      Optional<String> by,
      boolean overdue,
      List<DryRunView.TriedCase> cases,
      List<DryRunView.Unnamed> unnamed) {
    static Change of(DryRunView.ChangeView changeView) {
      return new Change(
          changeView.kind(),
          changeView.describe(),
          changeView.review(),
          changeView.step(),
          changeView.rule(),
          nonEmpty(changeView.responsibleParty()),
          nonEmpty(changeView.by()),
          changeView.overdue(),
          changeView.cases(),
          changeView.unnamed());
    }
  }

  /** A reason why cases cannot currently be migrated. */
  public record Staying(String says, Optional<String> remedy, List<String> cases, int unnamed) {}

  public static CaseDryRunResponse of(DryRunView view) {
    return new CaseDryRunResponse(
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
                stayView ->
                    new Staying(
                        stayView.message(),
                        nonEmpty(stayView.remedy()),
                        stayView.references(),
                        stayView.unnamed()))
            .toList());
  }
}
