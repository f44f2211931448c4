package org.candour.engine.dryrun;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Facts;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.dryrun.CaseDifference.Kind;

/**
 * Compares what two versions ask of a step that a case has yet to take: the changes that its
 * present state and due dates do not show.
 */
record StepTermsDiffer(
    Framework from, Framework to, ReviewStatus before, ReviewStatus after, Facts facts) {
  /** Returns the differences in a step, other than those that its deadlines have already shown. */
  List<CaseDifference> of(StepStatus old, StepStatus now, List<CaseDifference> inDates) {
    Step was = old.step();
    Step is = now.step();
    List<CaseDifference> all = new ArrayList<>();
    boolean reassigned = inDates.stream().anyMatch(found -> found.kind() == Kind.OWED_BY_OTHERS);
    if (!reassigned && !party(was).equals(party(is))) {
      all.add(difference(Kind.OWED_BY_OTHERS, is, ""));
    }
    if (inDates.isEmpty() && !(isDated(old) && isDated(now)) && !limits(was).equals(limits(is))) {
      all.add(difference(Kind.TIME_LIMIT, is, ""));
    }
    if (!form(was).equals(form(is))) {
      all.add(difference(Kind.FORM, is, ""));
    }
    if (!procedure(was).equals(procedure(is)) || isReordered(was, is)) {
      all.add(difference(Kind.PROCEDURE, is, ""));
    }
    Optional<Constitution> oldPanel = panel(from, was, facts);
    Optional<Constitution> panel = panel(to, is, facts);
    if (oldPanel.isPresent() && panel.isPresent() && was.owner().code().equals(is.owner().code())) {
      if (!membership(oldPanel.get()).equals(membership(panel.get()))) {
        all.add(difference(Kind.PANEL, is, ""));
      }
      if (!oldPanel.get().quorum().equals(panel.get().quorum())) {
        all.add(difference(Kind.QUORUM, is, panel.get().quorum().displayText()));
      }
    }
    return all;
  }

  /** Returns the rules of the panel that decides a step, if one does. */
  static Optional<Constitution> panel(Framework framework, Step step, Facts facts) {
    Optional<String> business =
        step instanceof Step.Decision decision ? decision.businessIn(facts) : Optional.empty();
    return step.owner() instanceof Owner.OfBody owner && !(step instanceof Step.Obligation)
        ? Optional.ofNullable(framework.bodies().get(owner.body())).map(rules -> rules.on(business))
        : Optional.empty();
  }

  private CaseDifference difference(Kind kind, Step step, String detail) {
    return CaseDifference.undated(kind, before.type(), step, detail);
  }

  private static String party(Step step) {
    return step.owner() instanceof Owner.Outside outside ? outside.name() : step.owner().code();
  }

  private static boolean isDated(StepStatus status) {
    return !status.due().isEmpty()
        && status.due().stream().allMatch(due -> due.dueBefore().isPresent());
  }

  private static List<Object> limits(Step step) {
    return step.limits().stream()
        .filter(limit -> !(limit.shape() instanceof TimeLimitShape.SetByCase))
        .<Object>map(limit -> List.of(period(limit.shape()), limit.target(), limit.onlyWhen()))
        .toList();
  }

  /** Renaming the step that a limit counts from does not change the limit. */
  private static Object period(TimeLimitShape shape) {
    return shape instanceof TimeLimitShape.Within within
            && within.anchor() instanceof DeadlineAnchor.StepMet start
        ? List.of(within.limit(), start.step())
        : shape;
  }

  private static List<Object> form(Step step) {
    return List.of(
        step.askedQuestions().stream()
            .map(
                asked ->
                    List.of(
                        asked.field(),
                        asked.rule().isPresent(),
                        asked.onlyFor(),
                        asked.onlyWhen(),
                        asked.mustBe()))
            .toList(),
        StepGraph.outcomes(step),
        StepGraph.outcomeIds(step).stream().map(step::effect).toList());
  }

  private static List<Object> procedure(Step step) {
    List<Object> terms =
        new ArrayList<>(
            List.of(
                step.guard().neededUntil(),
                step.guard().onlyWhen(),
                step.items(),
                step.withoutMeeting()));
    if (step instanceof Step.Obligation duty) {
      terms.add(duty.recipientNames());
    } else if (step instanceof Step.Decision decision) {
      terms.add(decision.escalationPath());
    } else if (step instanceof Step.Endorsement endorsement) {
      terms.add(endorsement.deemedOutcome().map(EndorsementOutcome::id));
    }
    return terms;
  }

  /** A step that is added or removed has its own difference, which covers those next to it. */
  private boolean isReordered(Step was, Step is) {
    return !Set.copyOf(StepGraph.links(was)).equals(Set.copyOf(StepGraph.links(is)))
        && StepGraph.links(was).stream()
            .allMatch(link -> after.type().step(link.step()).isPresent())
        && StepGraph.links(is).stream()
            .allMatch(link -> before.type().step(link.step()).isPresent());
  }

  private List<Object> membership(Constitution panel) {
    return List.of(
        panel.body().seatsFor(facts).stream()
            .map(seat -> List.of(seat.id(), seat.terms(), seat.posts(), seat.deputyAllowed()))
            .toList(),
        panel.body().chair(),
        panel.voting());
  }
}
