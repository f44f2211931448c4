package org.candour.engine.assessment;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.Disagreement;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.DeadlineAnchor.FactDate;
import org.candour.domain.pathway.DeadlineAnchor.FirstOf;
import org.candour.domain.pathway.DeadlineAnchor.LastOf;
import org.candour.domain.pathway.DeadlineAnchor.NextMeeting;
import org.candour.domain.pathway.DeadlineAnchor.StepMet;
import org.candour.domain.pathway.DeadlineAnchor.StepPlanned;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.OnDate;
import org.candour.domain.time.WorkingCalendar;
import org.candour.domain.time.WorkingCalendar.MeetingDay;
import org.candour.engine.assessment.StepStatus.State;
import org.candour.engine.assessment.TimeLimitCalculator.Anchored;

/**
 * Resolves the anchors of one review, the events that deadlines count from, to their actual or
 * planned times.
 *
 * @param request when the agency whose deadlines are being calculated was asked, if it has been
 */
record AnchorResolver(
    CaseJournalIndex index,
    Facts facts,
    ReviewJournalIndex review,
    WorkingCalendar calendar,
    Function<String, StepStatus> steps,
    Optional<Anchored> request)
    implements Function<DeadlineAnchor, Optional<Anchored>> {
  private static final Comparator<Anchored> SOONEST =
      Comparator.comparing(anchored -> anchored.when().start());

  AnchorResolver withRequest(Optional<Anchored> asked) {
    return new AnchorResolver(index, facts, review, calendar, steps, asked);
  }

  /** Returns a copy in which a sent-back decision, and the answer that sent it, have no date. */
  AnchorResolver withoutSentBack() {
    Function<String, StepStatus> standing =
        steps.andThen(
            step -> step.state() == State.RETURNED ? step.with(StepStatus.Result.NONE) : step);
    return new AnchorResolver(index, facts, review, calendar, standing, request);
  }

  @Override
  public Optional<Anchored> apply(DeadlineAnchor anchor) {
    if (anchor instanceof DeadlineAnchor.Request) {
      return request;
    }
    if (anchor instanceof DeadlineAnchor.DelayStart) {
      DelayHistory delays = index.delays(review.id());
      return delays.all().stream()
          .reduce((earlier, later) -> later)
          .map(delay -> new Anchored(new OnDate(delay.since()), delays.started()));
    }
    if (anchor instanceof FactDate fact) {
      return facts
          .of(fact.fact())
          .moment()
          .map(when -> new Anchored(when, index.sequenceOf(fact.fact())));
    }
    if (anchor instanceof DeadlineAnchor.AnsweredDate answered) {
      return answered(answered.question());
    }
    if (anchor instanceof StepMet step) {
      StepStatus status = steps.apply(step.step());
      return status.since().map(when -> new Anchored(when, status.sequence().orElse(0L)));
    }
    return anchor instanceof DeadlineAnchor.Referral
        ? Optional.of(
            new Anchored(index.referralOf(review).happened(), index.referralOf(review).sequence()))
        : planned(anchor);
  }

  /**
   * Reads the whole journal, because a date set by a step still applies once that step is reopened.
   */
  private Optional<Anchored> answered(String question) {
    return index
        .journal()
        .active()
        .filter(known -> Disagreement.in(known.event()).isEmpty()) // a proposal sets no date
        .filter(known -> !(known.event() instanceof DecisionEvent.MemberAgreed))
        .filter(
            known ->
                known.sequence() == review.opening().sequence()
                    || ReviewStepKey.from(known.event())
                        .filter(key -> key.review().equals(review.id()))
                        .isPresent())
        .flatMap(
            known ->
                Stream.ofNullable(known.event().answers().get(question))
                    .flatMap(value -> value.moment().stream())
                    .map(when -> new Anchored(when, known.sequence())))
        .reduce((earlier, later) -> later);
  }

  /** Names an event. The policy's words for a step are untrue if an earlier review settled it. */
  String name(DeadlineAnchor anchor) {
    String name = anchor.name();
    for (DeadlineAnchor part : anchor.parts().toList()) {
      if (part instanceof StepMet met) {
        Optional<StepStatus> origin = steps.apply(met.step()).result().origin();
        if (origin.isPresent()) {
          name = name.replace(met.name(), earlierEvent(origin.get()));
        }
      }
    }
    return name;
  }

  private String earlierEvent(StepStatus origin) {
    return (origin.step() instanceof Step.Endorsement ? "the response" : "the decision")
        + origin.takenBy(facts).map(owner -> " by " + owner.displayText()).orElse("")
        + " in the earlier review";
  }

  /** Returns whether the anchor depends on a partial date. */
  boolean hasPartialDate(DeadlineAnchor anchor) {
    return anchor
        .parts()
        .anyMatch(
            part -> part instanceof FactDate fact && facts.of(fact.fact()) instanceof Value.Partly);
  }

  private Optional<Anchored> planned(DeadlineAnchor anchor) {
    if (anchor instanceof StepPlanned step) {
      return review.planned(step.step()).map(plan -> new Anchored(plan.on(), plan.sequence()));
    }
    return anchor instanceof NextMeeting next
        ? apply(next.after()).flatMap(after -> meeting(next, after.when()))
        : resolveCompound(anchor);
  }

  private Optional<Anchored> meeting(NextMeeting next, EventTime after) {
    return next.anyOfIts()
        ? calendar.meetings().getOrDefault(next.body(), List.of()).stream()
            .filter(meeting -> !meeting.day().isBefore(after.day()))
            .sorted(Comparator.comparing(MeetingDay::day))
            .filter(meeting -> !review.isExtra(next.body(), meeting))
            .findFirst()
            .map(meeting -> new Anchored(new OnDate(meeting.day()), 0)) // no case entry sets it
        : meeting(next.body(), after);
  }

  private Optional<Anchored> meeting(String body, EventTime after) {
    // A duty of the case itself waits for a meeting on any of the case's reviews.
    List<ReviewJournalIndex> on = review.isOfCase() ? index.reviews() : List.of(review);
    return on.stream()
        .flatMap(reviewJournalIndex -> reviewJournalIndex.meetingsOf(body).stream())
        .map(plan -> new Anchored(plan.on(), plan.sequence()))
        .filter(meeting -> !meeting.when().last().isBefore(after.start()))
        .min(SOONEST);
  }

  private Optional<Anchored> resolveCompound(DeadlineAnchor anchor) {
    if (anchor instanceof FirstOf first) {
      return happened(first.events().stream()).min(SOONEST);
    }
    List<DeadlineAnchor> coming =
        ((LastOf) anchor).events().stream().filter(this::canOccur).toList();
    return happened(coming.stream()).count() == coming.size()
        ? happened(coming.stream()).max(SOONEST)
        : Optional.empty();
  }

  /**
   * Returns whether the event can still occur. A step that is not required in this case is not
   * waited for.
   */
  private boolean canOccur(DeadlineAnchor event) {
    if (event instanceof LastOf several) {
      return several.events().stream().anyMatch(this::canOccur);
    }
    if (event instanceof FirstOf several) {
      return several.events().stream().anyMatch(this::canOccur);
    }
    return !(event instanceof StepMet step) || steps.apply(step.step()).state() != State.NOT_ASKED;
  }

  private Stream<Anchored> happened(Stream<DeadlineAnchor> events) {
    return events.flatMap(event -> apply(event).stream());
  }
}
