package org.candour.web.cases;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.CaseView.MeetingLink;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.Offer.Act;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.web.common.Badge;
import org.candour.web.common.Urls;

/**
 * Builds the list of tasks that the user can do now in a review, each with its URL.
 *
 * @param stepsUrl the base URL of the review's steps
 */
public record ToDoListBuilder(ReviewStatus review, CaseView view, String stepsUrl, Instant now) {

  List<ToDo> list() {
    return Stream.concat(
            offersForUser().sorted(priorityOrder()).map(this::of),
            offersForUser().filter(offer -> meeting(offer).isPresent()).map(this::anotherMeeting))
        .toList();
  }

  private Comparator<Offer> priorityOrder() {
    return Comparator.comparing(this::isOptional).thenComparing(this::dueBefore);
  }

  /** Returns the URL at which the user does a step, or empty if they cannot. */
  public Optional<String> at(String step) {
    return offersForUser()
        .filter(offer -> offer.step().equals(step))
        .min(priorityOrder())
        .map(offer -> of(offer).href());
  }

  /**
   * A required task and its deadline.
   *
   * @param booking whether it is to book a meeting that has no date yet
   * @param preparing whether it is to prepare for a meeting, and so due at that meeting
   */
  public record RequiredTask(
      Instant dueBefore, ToDo todo, String step, boolean booking, boolean preparing) {}

  /** Returns the required tasks, omitting those done only if needed. */
  public Stream<RequiredTask> required() {
    return offersForUser()
        .filter(o -> !isOptional(o))
        .map(
            o ->
                new RequiredTask(
                    dueBefore(o),
                    of(o),
                    o.step(),
                    o.act() == Act.PLAN_MEETING && meeting(o).isEmpty(),
                    meeting(o).filter(link -> now.isBefore(link.startsAt().start())).isPresent()));
  }

  private Stream<Offer> offersForUser() {
    return review.offers().stream()
        .filter(o -> !waits(o) && !atMeeting(o) && view.isTheirs(review.review(), o))
        .distinct();
  }

  private boolean waits(Offer offer) {
    return review
        .step(offer.step())
        .filter(s -> s.state() == StepStatus.State.WAITS)
        .map(s -> offer.act() != Act.PLAN_DAY || !isNearlyOpen(s))
        .orElse(false);
  }

  /**
   * Whether the step is close enough to plan a date for it: one is already planned, or a
   * prerequisite has started.
   */
  private boolean isNearlyOpen(StepStatus step) {
    return step.planned().isPresent()
        || step.step()
            .guard()
            .prerequisites()
            .flatMap(first -> review.step(first.step()).stream())
            .anyMatch(first -> first.state() != StepStatus.State.WAITS);
  }

  /**
   * Whether a body does this at its meeting, so that no form is offered here. Its members can still
   * agree individually to settle a disagreement.
   */
  private boolean atMeeting(Offer offer) {
    boolean settles = offer.act() == Act.SETTLE_DISAGREEMENT;
    return (offer.act() == Act.DECIDE || (settles && view.caller().canManageMeetings()))
        && review
            .step(offer.step())
            .flatMap(s -> s.takenBy(view.assessment().facts()))
            .filter(Owner.OfBody.class::isInstance)
            .isPresent();
  }

  private boolean isOptional(Offer offer) {
    return (offer.act() == Act.DO
            && review.step(offer.step()).filter(StepStatus::isDone).isPresent())
        || offer.act() == Act.EXTEND
        || offer.act() == Act.RAISE_DISAGREEMENT
        || offer.act() == Act.PLAN_DAY
        || offer.act() == Act.ESCALATE_DISAGREEMENT;
  }

  private Instant dueBefore(Offer offer) {
    return review.step(offer.step()).stream()
        .flatMap(s -> s.due().stream())
        .filter(StepDeadline::isOpen)
        .flatMap(d -> d.dueBefore().stream())
        .min(Comparator.naturalOrder())
        .orElse(Instant.MAX);
  }

  /**
   * Returns the meeting at which a body takes the step: the next one scheduled, or else the last
   * one if the step is still open.
   */
  private Optional<MeetingLink> meeting(Offer offer) {
    Optional<StepStatus> step =
        review.step(offer.step()).filter(stepStatus -> offer.act() == Act.PLAN_MEETING);
    Optional<String> body =
        step.flatMap(stepStatus -> stepStatus.takenBy(view.assessment().facts()))
            .filter(Owner.OfBody.class::isInstance)
            .map(owner -> ((Owner.OfBody) owner).body());
    List<MeetingLink> meetingLinks =
        view.meetings().stream()
            .filter(
                meetingLink ->
                    meetingLink.review().equals(review.review())
                        && meetingLink.step().equals(offer.step()))
            .filter(meetingLink -> !meetingLink.concluded())
            .filter(meetingLink -> body.equals(Optional.of(meetingLink.body())))
            .sorted(Comparator.comparing(meetingLink -> meetingLink.startsAt().start()))
            .toList();
    return meetingLinks.stream()
        .filter(meetingLink -> now.isBefore(LondonTime.endOf(meetingLink.startsAt().day())))
        .findFirst()
        .or(
            () ->
                meetingLinks.stream()
                    .filter(meetingLink -> step.orElseThrow().state() == StepStatus.State.OPEN)
                    .reduce((first, last) -> last));
  }

  /** Builds the task that follows once the meeting is scheduled. */
  private ToDo at(MeetingLink meeting, StepStatus step, Offer offer) {
    boolean begun = !now.isBefore(meeting.startsAt().start());
    return new ToDo(
        begun ? step.step().taskName() : "Prepare for the meeting",
        Urls.of("p", view.caller().user().partnership().value(), "meetings")
            + Urls.of(meeting.body(), meeting.meeting()),
        meeting.bodyName() + ", " + meeting.startsAt().displayText(),
        badge(step, offer));
  }

  /** Builds the optional task of scheduling another meeting. */
  private ToDo anotherMeeting(Offer offer) {
    return new ToDo(
        offer.label().replaceFirst("^Book a meeting", "Book another meeting"),
        stepsUrl + Urls.of(offer.step(), code(offer)),
        "",
        new Badge(Badge.Look.REST, "If needed"));
  }

  private static String code(Offer offer) {
    return offer.act().name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private ToDo of(Offer offer) {
    Optional<StepStatus> step = review.step(offer.step());
    Optional<MeetingLink> meeting = meeting(offer);
    if (meeting.isPresent()) {
      return at(meeting.get(), step.orElseThrow(), offer);
    }
    String owner =
        step.map(s -> s.step().owner())
            .filter(role -> !view.caller().capacities().contains(role.name()))
            .map(role -> "For " + role.displayText())
            .orElse("");
    return new ToDo(
        offer.label(),
        href(offer, step),
        offer.act() == Act.DO || offer.act() == Act.ENDORSE || offer.act() == Act.DECIDE
            ? owner
            : "",
        step.map(s -> badge(s, offer)).orElse(new Badge(Badge.Look.REST, "Open")));
  }

  /** The business unit completes a step that requests returns by sending the request. */
  private String href(Offer offer, Optional<StepStatus> step) {
    Optional<String> returns =
        step.filter(status -> offer.act() == Act.DO && status.state() == StepStatus.State.OPEN)
            .flatMap(ToDoListBuilder::returnsToRequest);
    if (returns.isPresent() && view.caller().canManageCases()) {
      return CaseHeader.url(view.caller(), view.reference())
          + Urls.of("reviews", review.review(), "agencies")
          + "?step="
          + Urls.encode(returns.get());
    }
    return stepsUrl + Urls.of(offer.step(), answersForAgency(offer, step) ? "return" : code(offer));
  }

  /** Returns the step that this one requests, or this one if it has yet to be put to any agency. */
  private static Optional<String> returnsToRequest(StepStatus status) {
    if (status.step().owner() instanceof Owner.EachInvolvedAgency && status.agencies().isEmpty()) {
      return Optional.of(status.step().id());
    }
    return status.step() instanceof Step.Obligation duty ? duty.requests() : Optional.empty();
  }

  /**
   * Whether the user writes their agency's own return. The business unit instead records returns
   * received by other means.
   */
  private boolean answersForAgency(Offer offer, Optional<StepStatus> step) {
    return offer.act() == Act.DO
        && !view.caller().canActForOthers()
        && !review.type().isOfCase()
        && step.filter(s -> s.step().owner() instanceof Owner.ByAgency).isPresent();
  }

  private Badge badge(StepStatus step, Offer offer) {
    if (offer.act() == Act.PLAN_DAY && step.planned().isPresent()) {
      return new Badge(Badge.Look.TRACK, "For " + LondonTime.format(step.planned().get().day()));
    }
    if (isOptional(offer)) {
      return new Badge(Badge.Look.REST, "If needed");
    }
    return step.due().stream()
        .filter(
            d -> d.state() == StepDeadline.State.OPEN || d.state() == StepDeadline.State.OVERDUE)
        .min(StepDeadline.SOONEST)
        .map(d -> Badge.of(d, now))
        .orElse(new Badge(Badge.Look.REST, "No date set"));
  }
}
