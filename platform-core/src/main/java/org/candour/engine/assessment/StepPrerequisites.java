package org.candour.engine.assessment;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard.After;
import org.candour.engine.assessment.StepStatus.State;

/**
 * Evaluates the prerequisites of each step in one review, as defined by {@link
 * org.candour.domain.pathway.StepGuard}. Results are memoised.
 */
public final class StepPrerequisites {
  private final Function<String, StepStatus> stepStatus;
  private final Map<String, PrerequisiteState> read = new HashMap<>();

  public StepPrerequisites(Function<String, StepStatus> stepStatus) {
    this.stepStatus = stepStatus;
  }

  /**
   * The state of one step's prerequisites.
   *
   * @param closed whether the step no longer applies
   * @param first the outstanding prerequisites; any one step in an inner list satisfies that list
   */
  public record PrerequisiteState(boolean closed, List<List<StepStatus>> first) {}

  /** Evaluates a step's prerequisites. A cycle back to the step adds none. */
  public PrerequisiteState to(Step step) {
    PrerequisiteState known = read.get(step.id());
    if (known == null) {
      read.put(step.id(), new PrerequisiteState(false, List.of()));
      known = read(step);
      read.put(step.id(), known);
    }
    return known;
  }

  private PrerequisiteState read(Step step) {
    List<After> prerequisites = step.guard().after();
    List<List<StepStatus>> first = new ArrayList<>();
    boolean closed = false;
    boolean allClosed = !prerequisites.isEmpty();
    for (After after : prerequisites) {
      PrerequisiteState way = through(after);
      closed |= way.closed() && !after.outcomes().isEmpty();
      allClosed &= way.closed();
      first.addAll(way.first());
    }
    closed |= allClosed;
    if (!step.guard().either().isEmpty()) {
      PrerequisiteState way = either(step.guard().either());
      closed |= way.closed();
      first.addAll(way.first());
    }
    if (step instanceof Step.Endorsement endorsement) {
      StepStatus decision = stepStatus.apply(endorsement.of());
      closed |= decision.state() == State.NOT_ASKED;
    }
    return new PrerequisiteState(closed, first.size() < 2 ? first : distinct(first));
  }

  /** Compares by id, because comparing whole steps would compare all their text. */
  private static List<List<StepStatus>> distinct(List<List<StepStatus>> first) {
    Map<List<String>, List<StepStatus>> byIds = new LinkedHashMap<>();
    first.forEach(any -> byIds.putIfAbsent(any.stream().map(s -> s.step().id()).toList(), any));
    return List.copyOf(byIds.values());
  }

  /**
   * Evaluates alternatives, of which any one is enough. An alternative that is not required in this
   * case does not count.
   */
  private PrerequisiteState either(List<After> any) {
    List<PrerequisiteState> open =
        any.stream()
            .filter(after -> stepStatus.apply(after.step()).state() != State.NOT_ASKED)
            .map(this::through)
            .filter(way -> !way.closed())
            .toList();
    if (open.isEmpty()) {
      return new PrerequisiteState(true, List.of());
    }
    if (open.stream().anyMatch(way -> way.first().isEmpty())) {
      return new PrerequisiteState(false, List.of());
    }
    return new PrerequisiteState(
        false,
        List.of(open.stream().flatMap(way -> way.first().stream()).flatMap(List::stream).toList()));
  }

  private PrerequisiteState through(After after) {
    StepStatus step = stepStatus.apply(after.step());
    if (step.step().doneWith().isPresent() && step.state() != State.MET) {
      return skipping(step);
    }
    if (step.state() == State.NOT_ASKED) {
      return after.outcomes().isEmpty() ? skipping(step) : new PrerequisiteState(true, List.of());
    }
    if (!step.earlier().isEmpty()) {
      // It was given. That it is owed again, after a death or for another person, holds nothing up.
      return new PrerequisiteState(false, List.of());
    }
    boolean reported = step.step().items().reportsOnActions() && step.met().isPresent();
    if (step.state() != State.MET && !reported) {
      return new PrerequisiteState(false, List.of(List.of(step)));
    }
    boolean other =
        !after.outcomes().isEmpty() && step.outcome().filter(after.outcomes()::contains).isEmpty();
    return new PrerequisiteState(other, List.of());
  }

  /**
   * A step that is not required in this case is skipped, and its own prerequisites apply instead.
   */
  private PrerequisiteState skipping(StepStatus step) {
    PrerequisiteState way = to(step.step());
    return way.closed() ? new PrerequisiteState(true, List.of()) : way;
  }
}
