package org.candour.domain.pathway;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.form.Option;
import org.candour.domain.pathway.StepGuard.After;

/**
 * A review type's steps arranged from top to bottom. Steps that can run in parallel share a row,
 * and steps that need a particular outcome are nested in a branch. Each step appears once.
 *
 * <p>Steps that are equally far from the referral share a row. An outcome that reopens a step links
 * back to it, and a step that waits for anything other than what is drawn above it says so.
 *
 * @param whenNeeded the steps outside the sequence, which an item on a list or a figure starts
 */
public record PathwayLayout(Lane main, List<Step> whenNeeded) {

  /**
   * A sequence of rows.
   *
   * @param end the position after the last row
   */
  public record Lane(List<Row> rows, Position end) {

    /** Returns the steps in reading order, including those in branches. */
    public Stream<Step> steps() {
      return rows.stream()
          .flatMap(
              row ->
                  row instanceof Fork fork
                      ? fork.branches().stream().flatMap(branch -> branch.lane().steps())
                      : ((Tier) row).steps().stream());
    }
  }

  /** A row of a lane. */
  public sealed interface Row permits Tier, Fork {}

  /**
   * Steps that can run in parallel.
   *
   * @param above the position just above them
   * @param implied what the drawing suggests that they wait for
   * @param stated the ids of those for which that is untrue or unclear, which say what they wait
   *     for
   */
  public record Tier(Position above, List<Step> steps, List<After> implied, Set<String> stated)
      implements Row {}

  /** The branches that follow the outcomes of one step. */
  public record Fork(Step step, List<Branch> branches) implements Row {}

  /**
   * The steps that apply only after one of these outcomes. There may be none.
   *
   * @param goesBack whether the outcomes repeat their own step, so that no step can be added here
   */
  public record Branch(List<Option> outcomes, Lane lane, boolean goesBack) {}

  /**
   * A place where a step can be inserted.
   *
   * @param after what the new step waits for
   * @param before the ids of the steps that then wait for it
   */
  public record Position(List<After> after, List<String> before) {}

  public static PathwayLayout of(ReviewType review) {
    return review.derivedFromSteps(PathwayLayout.class, () -> arrange(review));
  }

  private static PathwayLayout arrange(ReviewType review) {
    List<Step> whenNeeded =
        review.steps().stream().filter(step -> isOccasional(review, step)).toList();
    List<Step> sequence =
        review.steps().stream().filter(step -> !isOccasional(review, step)).toList();
    return new PathwayLayout(
        LaneBuilder.build(review, StepBranches.in(review), sequence, 0, List.of(), false),
        whenNeeded);
  }

  /**
   * Returns every step in reading order, which is the order of every list that people see. No step
   * comes before one that it waits for.
   */
  public List<Step> steps() {
    return Stream.concat(main.steps(), whenNeeded.stream()).toList();
  }

  private static boolean isOccasional(ReviewType review, Step step) {
    boolean triggered =
        step.items().forEach().filter(list -> !list.isPeople()).isPresent()
            || step.items().anyNumberOfTimes()
            || step.guard().onlyWhen().stream().flatMap(Criterion::figures).findAny().isPresent();
    return triggered && StepGraph.links(step).isEmpty() && review.from(step.id()).size() == 1;
  }
}
