package org.candour.domain.pathway;

import java.util.List;
import java.util.Optional;

/**
 * How a step is presented. None of this affects validation.
 *
 * @param task the imperative name, such as "Request agency returns"
 * @param done the past-tense name, such as "Agency returns requested"
 * @param stage the stage of the review that it belongs to
 * @param clock the caption of the statutory clock that runs until it is completed; steps with the
 *     same caption share one clock
 * @param milestone the short label that marks its deadline on the clock
 * @param phase a matter's status from when this step opens; no page shows a case review's
 * @param guidance sentences that are shown beside the work
 */
public record StepLabels(
    Optional<String> task,
    Optional<String> done,
    Optional<Stage> stage,
    Optional<String> clock,
    Optional<String> milestone,
    Optional<String> phase,
    List<String> guidance) {
  public StepLabels {
    guidance = List.copyOf(guidance);
  }

  /** The labels of a step whose framework gives it only a name. */
  public static final StepLabels NONE =
      new StepLabels(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          List.of());

  /** A stage of a review, with its position in the review's list of stages. */
  public record Stage(String name, int position) {}
}
