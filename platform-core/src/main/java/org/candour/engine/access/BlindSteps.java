package org.candour.engine.access;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.ReviewRecord;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.progress.StepStanding.State;
import org.candour.engine.progress.Unseen;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.ActionAgreed;
import org.candour.journal.Happening.ActionsReminded;
import org.candour.journal.Happening.AgenciesAsked;
import org.candour.journal.Happening.ChallengeAnswered;
import org.candour.journal.Happening.FileAttached;
import org.candour.journal.Happening.Recommended;
import org.candour.journal.Happening.ScrutinyNoted;
import org.candour.journal.OnAction;
import org.candour.journal.StepOf;
import org.candour.pathway.Owner;
import org.candour.pathway.Step;
import org.candour.rule.Reason;

/**
 * Steps that are taken blind to each other. The owner of one sees nothing of the other, or of what
 * is derived from it, until both have been taken. A person who owns both sees both, as does the
 * business unit.
 */
record BlindSteps(CaseReader reader, Assessment whole) {
  /** Whether a review has a pair of blind steps that is still incomplete. */
  static boolean pendingIn(ReviewStanding review) {
    return review.steps().stream().anyMatch(step -> awaited(review, step).findAny().isPresent());
  }

  private static Stream<StepStanding> awaited(ReviewStanding review, StepStanding step) {
    return review.type().blind().getOrDefault(step.step().id(), Set.of()).stream()
        .flatMap(other -> review.step(other).stream())
        .filter(other -> !revealed(step, other));
  }

  /** Whether both have been taken, or one of them never will be. */
  private static boolean revealed(StepStanding one, StepStanding other) {
    return (one.state() == State.MET && other.state() == State.MET)
        || one.state() == State.NOT_ASKED
        || other.state() == State.NOT_ASKED;
  }

  /** The steps that are hidden from the reader, whether or not they have been taken. */
  List<Unseen> hidden() {
    return whole.reviews().stream()
        .filter(review -> !review.type().blind().isEmpty() && !reader.inBusinessUnit())
        .flatMap(this::hidden)
        .toList();
  }

  private Stream<Unseen> hidden(ReviewStanding review) {
    return review.steps().stream()
        .filter(step -> reader.holds(step.step().owner(), review))
        .flatMap(
            step ->
                awaited(review, step)
                    .filter(other -> !reader.holds(other.step().owner(), review))
                    .map(other -> hidden(review, step.step(), other.step())));
  }

  private static Unseen hidden(ReviewStanding review, Step step, Step other) {
    String says =
        "“"
            + other.name()
            + "” is not shown to you until it and “"
            + step.name()
            + "” have both been recorded.";
    return new Unseen(review.review(), other, Reason.of(step.rule(), says));
  }

  /** The journal without the hidden steps and everything that follows from them. */
  List<Entry> without(List<Unseen> hidden, List<Entry> journal) {
    Derived derived = new Derived(withLaterSteps(hidden));
    List<Entry> visible = new ArrayList<>();
    for (Entry entry : journal) {
      if (derived.includes(entry.what())
          || (derived.mayBeQuotedBy(entry.what()) && !reader.wrote(entry))) {
        derived.add(entry);
      } else {
        visible.add(entry);
      }
    }
    return visible;
  }

  /** Which later step was taken reveals the outcome of the hidden one. */
  private Set<StepOf> withLaterSteps(List<Unseen> hidden) {
    Set<StepOf> steps = new HashSet<>();
    for (Unseen unseen : hidden) {
      ReviewStanding review = whole.review(unseen.review()).orElseThrow();
      steps.add(new StepOf(unseen.review(), unseen.step().id()));
      review.type().steps().stream()
          .filter(step -> review.type().precedes(unseen.step().id(), step.id()))
          .filter(
              step -> step.owner() instanceof Owner.ByAgency || !reader.holds(step.owner(), review))
          .forEach(step -> steps.add(new StepOf(unseen.review(), step.id())));
    }
    return steps;
  }

  /** What has been found to derive from the hidden steps, while the journal is read in order. */
  private static final class Derived {
    private final Set<StepOf> steps;
    private final Set<Long> places = new HashSet<>();
    private final Set<String> recommendations = new HashSet<>();
    private final Set<String> actions = new HashSet<>();

    Derived(Set<StepOf> steps) {
      this.steps = steps;
    }

    void add(Entry entry) {
      places.add(entry.place());
      if (entry.what() instanceof Recommended recommended) {
        recommendations.add(recommended.recommendation());
      } else if (entry.what() instanceof ActionAgreed agreed) {
        actions.add(agreed.action());
        steps.add(new StepOf(agreed.review(), agreed.action())); // its files are attached here
      }
    }

    boolean includes(Happening event) {
      if (event instanceof Recommended recommended) {
        return isHidden(recommended.review(), recommended.step());
      }
      if (event instanceof ActionAgreed agreed) {
        return isHidden(agreed.review(), agreed.step())
            || agreed.recommendation().filter(recommendations::contains).isPresent();
      }
      if (event instanceof OnAction update) {
        return actions.contains(update.action());
      }
      if (event instanceof ActionsReminded reminder) {
        return reminder.actions().stream().anyMatch(actions::contains);
      }
      if (event instanceof AgenciesAsked asked) {
        return isHidden(asked.review(), Optional.of(asked.step()));
      }
      if (event instanceof ChallengeAnswered answer) {
        return places.contains(answer.place());
      }
      Optional<StepOf> step = event instanceof FileAttached file ? file.of() : StepOf.in(event);
      return step.filter(steps::contains).isPresent()
          || ReviewRecord.aboutEntry(event).filter(places::contains).isPresent();
    }

    /** Once the other side has acted, text that names no step of its own may repeat its view. */
    boolean mayBeQuotedBy(Happening event) {
      boolean unattributed =
          event instanceof ScrutinyNoted
              || (event instanceof Recommended recommended && recommended.step().isEmpty())
              || (event instanceof ActionAgreed agreed && agreed.step().isEmpty())
              || (event instanceof FileAttached file && file.of().isEmpty());
      return unattributed && !places.isEmpty();
    }

    private boolean isHidden(String review, Optional<String> step) {
      return step.filter(id -> steps.contains(new StepOf(review, id))).isPresent();
    }
  }
}
