package org.candour.web.meetings;

import java.util.Comparator;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.pathway.MeetingTask;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.MeetingBooking;
import org.candour.web.cases.MeetingUrls;
import org.candour.web.common.Urls;

/** Leads from a task that is completed by preparing a meeting to the page where that is done. */
public final class MeetingTaskLinks {
  private MeetingTaskLinks() {}

  /**
   * Returns the page for the task, or empty if it is an ordinary one or the user cannot do it
   * there.
   */
  public static Optional<String> url(CaseView view, String review, String step) {
    return view.assessment()
        .review(review)
        .flatMap(
            status ->
                status
                    .step(step)
                    .filter(task -> !task.isDone())
                    .flatMap(
                        task ->
                            task.step() instanceof Step.Obligation duty
                                ? duty.meetingTask()
                                : Optional.empty())
                    .filter(task -> task.kind() != MeetingTask.Kind.HELD)
                    .flatMap(task -> url(view, status, task)));
  }

  private static Optional<String> url(CaseView view, ReviewStatus review, MeetingTask task) {
    if (task.kind() == MeetingTask.Kind.BOOKING) {
      return bookingUrl(view, review, task.decision());
    }
    if (!view.caller().canManageMeetings()) {
      return Optional.empty();
    }
    if (task.kind() == MeetingTask.Kind.MINUTES) {
      return view.meetings().stream()
          .filter(
              meeting ->
                  meeting.review().equals(review.review())
                      && meeting.step().equals(task.decision()))
          .max(Comparator.comparing(meeting -> meeting.startsAt().start()))
          .map(
              link -> MeetingPage.address(view.caller(), link.body(), link.meeting()) + "/minutes");
    }
    return view.meetingFor(review.review(), task.decision())
        .map(link -> MeetingUrls.pack(view, link))
        .or(() -> bookingUrl(view, review, task.decision()));
  }

  private static Optional<String> bookingUrl(CaseView view, ReviewStatus review, String decision) {
    return MeetingBooking.all(view).stream()
        .filter(
            booking -> booking.review().equals(review.review()) && booking.step().equals(decision))
        .map(MeetingBooking::href)
        .findFirst();
  }

  /** Returns the page for recording that such a task was done outside the service. */
  public static String manualUrl(String caseUrl, String review, String step) {
    return CaseHeader.stepsUrl(caseUrl, review) + Urls.of(step, "do") + "?manual=true";
  }
}
