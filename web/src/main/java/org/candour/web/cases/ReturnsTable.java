package org.candour.web.cases;

import java.util.List;
import org.candour.domain.pathway.Owner;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.ReviewProgress;

/**
 * The returns of one step on the case overview, outstanding ones first.
 *
 * @param id the id of its heading
 * @param requestHref the URL for asking another agency; empty if the reader cannot
 */
public record ReturnsTable(String id, String heading, String requestHref, List<Row> rows) {

  /**
   * One agency's return.
   *
   * @param contact the name and telephone number of the person to chase; may be empty
   * @param colour the colour of the status tag
   * @param action the link text, such as "Chase"; empty if there is nothing to do
   */
  public record Row(
      String agency,
      String contact,
      String status,
      String colour,
      String date,
      String note,
      boolean outstanding,
      String action,
      String href) {}

  /** Returns the text "3 of 5 received". */
  static String count(StepStatus step) {
    return step.byAgency().size() + " of " + step.agencies().size() + " received";
  }

  /** Returns the steps whose returns matter now: open ones, and all of them until the decision. */
  static List<StepStatus> current(ReviewStatus review, ReviewProgress progress) {
    return review.steps().stream()
        .filter(step -> step.step().owner() instanceof Owner.ByAgency && !step.agencies().isEmpty())
        .filter(
            step ->
                progress.outcome().isEmpty()
                    ? step.state() == StepStatus.State.OPEN || step.state() == StepStatus.State.MET
                    : step.state() == StepStatus.State.OPEN && isRequest(step, progress))
        .toList();
  }

  /** After the decision, a duty of each agency that belongs to no stage is listed as a task. */
  private static boolean isRequest(StepStatus step, ReviewProgress progress) {
    return progress.stages().stream().anyMatch(stage -> stage.contains(step.step().id()));
  }
}
