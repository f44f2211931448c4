package org.candour.engine.assessment;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.rule.Reason;

/**
 * An action that could be taken next on a step, with every reason that currently blocks it.
 *
 * @param act the kind of action, named after the entry it would write
 * @param options its choices, each with any reasons that block it
 */
public record Offer(
    Act act,
    String step,
    String label,
    List<Reason> refused,
    List<Choice> options,
    List<PathwayQuestion> questions) {
  public Offer {
    refused = LazyList.orCopy(refused);
    options = LazyList.orCopy(options);
    questions = LazyList.orCopy(questions);
  }

  /** The kinds of action on a review. */
  public enum Act {
    DO,
    PLAN_MEETING,
    PLAN_DAY,
    DECIDE,
    ENDORSE,
    EXTEND,
    RAISE_DISAGREEMENT,
    ESCALATE_DISAGREEMENT,
    SETTLE_DISAGREEMENT
  }

  /** One choice, with any reasons that block it. */
  public record Choice(String id, String label, List<Reason> refused, Optional<String> note) {
    public Choice {
      refused = List.copyOf(refused);
    }

    Choice refusing(List<Reason> more) {
      return new Choice(
          id, label, Stream.concat(refused.stream(), more.stream()).distinct().toList(), note);
    }
  }

  /** Returns a copy with further reasons against some of its options. */
  public Offer refusing(Function<Choice, List<Reason>> more) {
    boolean comesToIt =
        act == Act.DO || act == Act.DECIDE || act == Act.ENDORSE || act == Act.SETTLE_DISAGREEMENT;
    return comesToIt
        ? new Offer(
            act,
            step,
            label,
            refused,
            new LazyList<>(
                () -> options.stream().map(o -> o.refusing(besides(more.apply(o)))).toList()),
            questions)
        : this;
  }

  private List<Reason> besides(List<Reason> more) {
    return more.stream().filter(reason -> !refused.contains(reason)).toList();
  }

  public Offer withoutQuestions() {
    return new Offer(act, step, label, refused, options, List.of());
  }

  /** Returns whether nothing blocks it. */
  public boolean open() {
    return refused.isEmpty();
  }
}
