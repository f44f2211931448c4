package org.candour.web.cases;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.domain.body.Body;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.participants.ReviewPanels;
import org.candour.web.common.Urls;

/**
 * A decision for which the user may book a meeting now.
 *
 * @param step the id of the decision
 * @param due its earliest deadline; empty if it has none yet
 * @param booked whether it already has a meeting that is not over
 * @param atWill whether the group meets as often as it needs to, and nothing waits for it
 */
public record MeetingBooking(
    String review,
    String step,
    String decision,
    String body,
    String due,
    String href,
    boolean booked,
    boolean atWill) {
  /** Returns the bookings that the user may make in a case. */
  public static List<MeetingBooking> all(CaseView view) {
    return view.assessment().reviews().stream()
        .flatMap(review -> bookableSteps(view, review).map(step -> of(view, review, step)))
        .toList();
  }

  private static Stream<StepStatus> bookableSteps(CaseView view, ReviewStatus review) {
    Stream<StepStatus> decisions =
        review.offers().stream()
            .filter(offer -> view.canBookMeeting(review.review(), offer))
            .flatMap(offer -> review.step(offer.step()).stream());
    return Stream.concat(
        decisions,
        review.steps().stream().filter(step -> canBookProgressMeeting(view, review, step)));
  }

  private static boolean canBookProgressMeeting(
      CaseView view, ReviewStatus review, StepStatus step) {
    return ReviewPanels.canMeet(review, step)
        && meetingBody(view, step).isPresent()
        && view.caller().canBookMeetings();
  }

  /** Returns the name of the body whose meeting completes a duty. */
  private static Optional<String> meetingBody(CaseView view, StepStatus step) {
    return step.step() instanceof Step.Obligation duty
        ? duty.metByMeetingOf().flatMap(view.framework()::body).map(Body::name)
        : Optional.empty();
  }

  private static MeetingBooking of(CaseView view, ReviewStatus status, StepStatus step) {
    String review = status.review();
    String id = step.step().id();
    return new MeetingBooking(
        review,
        id,
        step.step().name(),
        meetingBody(view, step)
            .or(() -> step.takenBy(view.assessment().facts()).map(Owner::name))
            .orElse(""),
        step.due().stream()
            .filter(due -> due.isOpen() && !due.target())
            .flatMap(due -> due.day().stream())
            .min(Comparator.naturalOrder())
            .map(LondonTime::format)
            .orElse(""),
        CaseHeader.stepsUrl(CaseHeader.url(view), review) + Urls.of(id, "plan-meeting"),
        view.meetings().stream()
            .filter(meeting -> meeting.review().equals(review) && meeting.step().equals(id))
            .filter(meeting -> !meeting.concluded())
            .anyMatch(
                meeting ->
                    view.assessment().about().isBefore(LondonTime.endOf(meeting.startsAt().day()))),
        status.type().isAtWill(step.step()));
  }
}
