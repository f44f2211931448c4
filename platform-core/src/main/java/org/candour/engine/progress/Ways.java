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
 * The ways to each step of one review, by what it comes after: {@link org.candour.pathway.Guard}
 * says how they are read. Each is read once.
 */
public final class Ways {
  private final Function<String, StepStanding> standing;
  private final Map<String, Way> read = new HashMap<>();

  public Ways(Function<String, StepStanding> standing) {
    this.standing = standing;
  }

  /**
   * The way to one step.
   *
   * @param closed whether the step falls away
   * @param first the steps that still come first; of several together any one is enough
   */
  public record Way(boolean closed, List<List<StepStanding>> first) {}

  /** A step that leads back to itself adds nothing to its own way. */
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

  /** By their ids: to compare the steps themselves every word about them would be read. */
  private static List<List<StepStanding>> distinct(List<List<StepStanding>> first) {
    Map<List<String>, List<StepStanding>> byIds = new LinkedHashMap<>();
    first.forEach(any -> byIds.putIfAbsent(any.stream().map(s -> s.step().id()).toList(), any));
    return List.copyOf(byIds.values());
  }

  /** Whichever of these comes first; one that is not for this case is no way at all. */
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

  /** A step that is not for this case is passed over: its own ways are the ways through it. */
  private Way passing(StepStanding step) {
    Way way = to(step.step());
    return way.closed() ? new Way(true, List.of()) : way;
  }
}
