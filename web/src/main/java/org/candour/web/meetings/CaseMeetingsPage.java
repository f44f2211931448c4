package org.candour.web.meetings;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.cases.CaseView;
import org.candour.application.packs.PackStatus;
import org.candour.domain.pathway.Owner;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.web.cases.CaseHeader;

/**
 * View model of a case's Meetings tab.
 *
 * @param bookings the decisions for which the user may book a meeting
 * @param meetings the meetings that have the case on their agenda, the latest first
 */
public record CaseMeetingsPage(CaseHeader head, List<Booking> bookings, List<Meeting> meetings) {
  /**
   * A decision that a meeting can be booked for.
   *
   * @param due its earliest deadline; empty if it has none yet
   * @param booked whether it already has a meeting that is not over
   */
  public record Booking(String decision, String body, String due, String href, boolean booked) {}

  /** A meeting, with the state of its papers while it is still to come. */
  public record Meeting(String body, String when, String href, boolean over, PapersPanel papers) {}

  static CaseMeetingsPage of(CaseView view, Function<CaseView.MeetingLink, PackStatus> packs) {
    return new CaseMeetingsPage(
        CaseHeader.of(view, "/meetings"),
bookings(view),
view.meetings().stream()
            .sorted(
                Comparator.comparing((CaseView.MeetingLink link) -> link.startsAt().start())
                    .reversed())
            .map(link -> meeting(view, link, packs.apply(link)))
            .distinct()
            .toList());
  }

  /** Returns the bookings to offer on the overview: those with a deadline and no meeting yet. */
  public static List<Booking> outstanding(CaseView view) {
    return bookings(view).stream().filter(booking -> !booking.booked() && !booking.due().isEmpty()).toList();
  }

  private static List<Booking> bookings(CaseView view) {
    return view.assessment().reviews().stream()
        .flatMap(review -> review.steps().stream().flatMap(step -> booking(view, review, step).stream()))
        .toList();
  }

  private static Optional<Booking> booking(CaseView view, ReviewStatus review, StepStatus step) {
    String id = step.step().id();
    return MeetingTaskLinks.bookingUrl(view, review, id)
        .map(
            href ->
                new Booking(
                    step.step().name(),
                    step.takenBy(view.assessment().facts()).map(Owner::name).orElse(""),
                    step.due().stream()
                        .filter(due -> due.isOpen() && !due.target())
                        .flatMap(due -> due.day().stream())
                        .min(Comparator.naturalOrder())
                        .map(LondonTime::format)
                        .orElse(""),
                    href,
                    view.meetings().stream()
                        .anyMatch(
                            link ->
                                link.review().equals(review.review())
                                    && link.step().equals(id)
                                    && !isOver(view, link))));
  }

  private static Meeting meeting(CaseView view, CaseView.MeetingLink link, PackStatus pack) {
    String href = MeetingPage.address(view.caller(), link.body(), link.meeting());
    return new Meeting(
        link.bodyName(),
        link.startsAt().words(link.closed()),
        href,
        isOver(view, link),
        PapersPanel.of(pack, view.caller(), href));
  }

  private static boolean isOver(CaseView view, CaseView.MeetingLink link) {
    return !view.assessment().about().isBefore(LondonTime.endOf(link.startsAt().day()));
  }
}
