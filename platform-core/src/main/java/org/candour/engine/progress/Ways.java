package org.candour.engine.progress;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.candour.engine.progress.StepStanding.State;
import org.candour.pathway.Guard.After;
import org.candour.pathway.Step;

/**
 * Evaluates the prerequisites of each step in one review, as defined by {@link
 * org.candour.pathway.Guard}. Results are memoised.
 */
public final class Ways {
  private final Function<String, StepStanding> standing;
  private final Map<String, Way> read = new HashMap<>();

  public Ways(Function<String, StepStanding> standing) {
    this.standing = standing;
  }

  /**
   * The state of one step's prerequisites.
   *
   * @param closed whether the step no longer applies
   * @param first the outstanding prerequisites; any one step in an inner list satisfies that list
   */
  public record Way(boolean closed, List<List<StepStanding>> first) {}

  /** Evaluates a step's prerequisites. A cycle back to the step adds none. */
  public Way to(Step step) {
    Way known = read.get(step.id());
    if (known == null) {
      read.put(step.id(), new Way(false, List.of()));
      known = read(step);
      read.put(step.id(), known);
    }
    return known;
  }

  private Way read(Step step) {
    List<After> afters = step.guard().after();
    List<Way> ways = afters.stream().map(this::through).toList();
    boolean closed = !ways.isEmpty() && ways.stream().allMatch(Way::closed);
    List<List<StepStanding>> first = new ArrayList<>();
    for (int i = 0; i < ways.size(); i++) {
      closed |= ways.get(i).closed() && !afters.get(i).outcomes().isEmpty();
      first.addAll(ways.get(i).first());
    }
    if (!step.guard().either().isEmpty()) {
      Way way = either(step.guard().either());
      closed |= way.closed();
      first.addAll(way.first());
    }
    if (step instanceof Step.Endorsement endorsement) {
      StepStanding decision = standing.apply(endorsement.of());
      closed |= decision.state() == State.NOT_ASKED;
    }
    return new Way(closed, first.size() < 2 ? first : distinct(first));
  }

  /** Compares by id, because comparing whole steps would compare all their text. */
  private static List<List<StepStanding>> distinct(List<List<StepStanding>> first) {
    Map<List<String>, List<StepStanding>> byIds = new LinkedHashMap<>();
    first.forEach(any -> byIds.putIfAbsent(any.stream().map(s -> s.step().id()).toList(), any));
    return List.copyOf(byIds.values());
  }

  /**
   * Evaluates alternatives, of which any one is enough. An alternative that is not required in this
   * case does not count.
   */
  private Way either(List<After> any) {
    List<Way> open =
        any.stream()
            .filter(after -> standing.apply(after.step()).state() != State.NOT_ASKED)
            .map(this::through)
            .filter(way -> !way.closed())
            .toList();
    return open.stream().anyMatch(way -> way.first().isEmpty())
        ? new Way(false, List.of())
        : new Way(
            open.isEmpty(),
            open.isEmpty()
                ? List.of()
                : List.of(
                    open.stream()
                        .flatMap(way -> way.first().stream())
                        .flatMap(List::stream)
                        .toList()));
  }

  private Way through(After after) {
    StepStanding step = standing.apply(after.step());
    if (step.state() == State.NOT_ASKED) {
      return after.outcomes().isEmpty() ? passing(step) : new Way(true, List.of());
    }
    if (step.state() != State.MET) {
      return new Way(false, List.of(List.of(step)));
    }
    boolean other =
        !after.outcomes().isEmpty() && step.outcome().filter(after.outcomes()::contains).isEmpty();
    return new Way(other, List.of());
  }

  /**
   * A step that is not required in this case is skipped, and its own prerequisites apply instead.
   */
  private Way passing(StepStanding step) {
    Way way = to(step.step());
    return way.closed() ? new Way(true, List.of()) : way;
  }
}
