package org.candour.config.example;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.criteria.Answer;
import org.candour.criteria.Facts;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.progress.StepStanding.State;
import org.candour.framework.Framework;
import org.candour.pathway.Choice;
import org.candour.pathway.EndorsementOutcome;
import org.candour.pathway.Guard.After;
import org.candour.pathway.Owner;
import org.candour.pathway.Step;
import org.candour.rule.Reason;

/** Completes all the prerequisites of a step, so that an example can start at the step it tests. */
record Reaching(ExampleActs playing, Deed deed, Act.Reach goal) {
  private static final int LONGEST = 40;

  void reach() {
    reach(goal.step(), new LinkedHashSet<>());
  }

  private void reach(String step, Set<String> under) {
    if (!under.add(step) || under.size() > LONGEST) {
      return;
    }
    StepStanding standing = standing(step);
    if (standing.state() == State.WAITS) {
      if (standing.step() instanceof Step.Endorsement endorsement) {
        meet(new After(endorsement.of(), Set.of()), under);
      }
      standing.step().guard().after().forEach(after -> meet(after, under));
      standing.step().guard().answered().forEach(after -> meet(after, under));
      standing.step().guard().either().stream()
          .filter(after -> standing(after.step()).state() != State.NOT_ASKED)
          .filter(this::isMeant)
          .findFirst()
          .ifPresent(after -> meet(after, under));
    }
  }

  /**
   * Returns whether this alternative prerequisite is consistent with the example's {@code taking}
   * choices.
   */
  private boolean isMeant(After after) {
    return Optional.ofNullable(goal.taking().get(after.step()))
        .map(taken -> after.outcomes().isEmpty() || after.outcomes().contains(taken))
        .orElse(true);
  }

  private void meet(After after, Set<String> under) {
    reach(after.step(), under);
    State state = standing(after.step()).state();
    if (state == State.OPEN || state == State.RETURNED) {
      perform(standing(after.step()).step(), after.outcomes());
    }
  }

  private StepStanding standing(String step) {
    return playing.run().step(playing.type(deed), step);
  }

  private void perform(Step step, Set<String> wanted) {
    Act act;
    if (step instanceof Step.Obligation duty) {
      act = duty(duty, wanted);
    } else if (step instanceof Step.Decision decision) {
      String option = pick(step, wanted, allowed(decision));
      Optional<Act.Meeting> meeting =
          decision.owner() instanceof Owner.OfBody body
              ? Optional.of(new Meetings(playing.run()).full(body.body()))
              : Optional.empty();
      act = new Act.Decide(step.id(), option, meeting, Act.Answers.filled());
    } else {
      List<String> passing =
          ((Step.Endorsement) step)
              .outcomes().stream()
                  .filter(o -> o.effect() == EndorsementOutcome.Effect.PASSES)
                  .map(EndorsementOutcome::id)
                  .toList();
      act = new Act.Endorse(step.id(), pick(step, wanted, passing), Act.Answers.filled());
    }
    play(act);
  }

  private List<String> allowed(Step.Decision decision) {
    Facts facts = playing.run().facts();
    return decision.options().stream()
        .filter(o -> o.onlyWhen().map(c -> c.judge(facts).answer() == Answer.YES).orElse(true))
        .map(Choice::id)
        .toList();
  }

  private Act duty(Step.Obligation duty, Set<String> wanted) {
    List<String> answers = duty.answers().stream().map(org.candour.form.Option::id).toList();
    Optional<String> answer =
        answers.isEmpty() ? Optional.empty() : Optional.of(pick(duty, wanted, answers));
    if (duty.owner() instanceof Owner.ByAgency each) {
      return byAgency(duty, each, answer);
    }
    return new Act.Do(duty.id(), answer, Optional.empty(), Act.Answers.filled());
  }

  /**
   * Involves one agency if the step needs it, submits every agency's answer but the last, and
   * returns the last.
   */
  private Act byAgency(Step.Obligation duty, Owner.ByAgency each, Optional<String> answer) {
    Framework framework = playing.run().framework();
    if (each instanceof Owner.EachInvolvedAgency) {
      play(new Act.Involve(Set.of(framework.agencies().keySet().iterator().next())));
    }
    List<Act> acts =
        asked(duty, each, framework).stream()
            .<Act>map(a -> new Act.Do(duty.id(), answer, Optional.of(a), Act.Answers.filled()))
            .toList();
    acts.subList(0, acts.size() - 1).forEach(this::play);
    return acts.get(acts.size() - 1);
  }

  private Set<String> asked(Step.Obligation duty, Owner.ByAgency each, Framework framework) {
    if (duty.guard().answered().isEmpty()) {
      return each.asked(
          Set.of(framework.agencies().keySet().iterator().next()), framework.register());
    }
    Set<String> asked =
        duty.guard().answered().stream()
            .flatMap(this::answered)
            .collect(Collectors.toCollection(TreeSet::new));
    if (asked.isEmpty()) {
      throw new Cannot("No agency answered so that “" + duty.name() + "” is asked of it.");
    }
    return asked;
  }

  /** Returns the agencies that gave one of the required answers at an earlier step. */
  private Stream<String> answered(After how) {
    StepStanding earlier = standing(how.step());
    Set<String> labels =
        ((Step.Obligation) earlier.step())
            .answers().stream()
                .filter(answer -> how.outcomes().contains(answer.id()))
                .map(org.candour.form.Option::label)
                .collect(Collectors.toSet());
    return earlier.byAgency().entrySet().stream()
        .filter(its -> how.outcomes().isEmpty() || labels.contains(its.getValue()))
        .map(Map.Entry::getKey);
  }

  private String pick(Step step, Set<String> wanted, List<String> all) {
    return Optional.ofNullable(goal.taking().get(step.id()))
        .or(() -> all.stream().filter(wanted::contains).findFirst())
        .or(() -> all.stream().findFirst())
        .orElseThrow(() -> new Cannot("“" + step.name() + "” comes to nothing."));
  }

  private void play(Act act) {
    EngineReply said =
        playing.play(
            new Deed(
                deed.place(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of("Invented."),
                deed.review(),
                act));
    if (!said.refused().isEmpty()) {
      String why = said.refused().stream().map(Reason::says).collect(Collectors.joining(" "));
      throw new Cannot("On the way there something was refused: " + why);
    }
  }
}
