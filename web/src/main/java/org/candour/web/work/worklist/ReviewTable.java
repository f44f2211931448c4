package org.candour.web.work.worklist;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.common.request.ListRows;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.common.store.ReviewProgressRow;
import org.candour.application.common.store.ReviewProgressRow.Phase;
import org.candour.application.work.home.HomeView;
import org.candour.application.work.home.LiveReviews;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.progress.ClockSnapshot;
import org.candour.engine.progress.StatutoryClock;
import org.candour.engine.tasks.Task;
import org.candour.web.cases.CaseDates;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.DueLabel;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;

/**
 * View model for the table of live reviews.
 *
 * @param note says that only the most urgent are shown; empty if all are
 */
public record ReviewTable(String heading, String note, String allCases, List<Group> groups) {

  private static final int MAX_DOTS = 8;
  private static final int MAX_SEGMENTS = 31;

  /** The reviews in one phase, most urgent first. */
  public record Group(String heading, List<Row> rows) {}

  /**
   * One review. A link with an empty URL is shown as text.
   *
   * @param details the reference and type, where the name and group heading do not give them
   * @param clock its clock, if one is running
   * @param nationalDue the earlier national date of a late referral; empty otherwise
   * @param dots one for each agency asked; empty if there are too many to draw
   * @param nextDue when the next task is due; its text is empty if it has no due date
   */
  public record Row(
      String name,
      String href,
      String details,
      String stage,
      String outcome,
      List<Clock> clock,
      String nationalDue,
      int received,
      int requested,
      boolean collectedOutside,
      List<Dot> dots,
      Link meeting,
      Link nextTask,
      DueLabel nextDue) {}

  /**
   * A clock bar.
   *
   * @param length the width of the drawing, in the clock's units
   * @param used the width to fill, in the same units
   * @param segmented whether there is room to draw each unit separately
   */
  public record Clock(
      String position, DueLabel due, int length, String used, boolean segmented, String colour) {}

  /** An agency's return, at an x coordinate. */
  public record Dot(int x, boolean received) {}

  static ReviewTable of(HomeView view) {
    LiveReviews reviews = view.reviews();
    return new ReviewTable(
        reviews.total() == 0
            ? "Live referrals and reviews"
            : Sentence.capitalise(Counts.of(reviews.total(), ListRows.COUNT_CAP, "live referral"))
                + Plural.choose(reviews.total(), " or review", " and reviews")
                + (view.caller().role() == PrimaryRole.CHAIR ? " that you can open" : ""),
        reviews.total() > reviews.rows().size() && !reviews.rows().isEmpty()
            ? "Showing the " + reviews.rows().size() + " most urgent."
            : "",
        Urls.of("p", view.caller().user().partnership().value(), "cases") + "?status=open",
        Stream.of(Phase.INITIAL, Phase.FOLLOW_UP)
            .map(phase -> group(phase, view))
            .filter(group -> !group.rows().isEmpty())
            .toList());
  }

  private static Group group(Phase phase, HomeView view) {
    List<LiveReviews.Review> reviews =
        view.reviews().rows().stream()
            .filter(review -> review.progress().phase() == phase)
            .toList();
    List<String> types = reviews.stream().map(LiveReviews.Review::typeName).distinct().toList();
    List<String> limits =
        reviews.stream()
            .map(review -> review.progress().clock().map(ReviewTable::limit).orElse(""))
            .distinct()
            .toList();
    boolean named = phase == Phase.INITIAL && types.size() == 1;
    String phaseName = phase == Phase.INITIAL ? "From referral to decision" : "After the decision";
    String name = named ? types.get(0) : phaseName;
    return new Group(
        name + (limits.size() == 1 && !limits.get(0).isEmpty() ? ": " + limits.get(0) : ""),
        reviews.stream().map(review -> row(review, !named, view)).toList());
  }

  private static String limit(ClockSnapshot clock) {
    return Counts.of(
        clock.length(), clock.unit().name().toLowerCase(Locale.ROOT).replace('_', ' '));
  }

  private static Row row(LiveReviews.Review review, boolean withType, HomeView view) {
    ReviewProgressRow progress = review.progress();
    String href = CaseHeader.url(view.caller(), review.reference());
    boolean named = view.caller().canSeeNamesInLists() && !review.subject().isEmpty();
    return new Row(
        named ? review.subject() : TaskLine.about(review.subject(), review.reference()),
        href,
        Stream.of(
                named ? review.reference() : "", progress.nameOr(withType ? review.typeName() : ""))
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining(", ")),
        progress.stageLabel(),
        progress.outcomeName(),
        review.clock().map(reading -> clock(reading, view.now())).stream().toList(),
        progress
            .nationalDue()
            .map(day -> CaseDates.brief(day, LondonTime.dayOf(view.now())))
            .orElse(""),
        progress.returnsReceived(),
        progress.returnsRequested(),
        progress.returnsOutside(),
        IntStream.range(0, progress.returnsRequested() > MAX_DOTS ? 0 : progress.returnsRequested())
            .mapToObj(i -> new Dot(6 + 15 * i, i < progress.returnsReceived()))
            .toList(),
        meeting(review, href, view),
        review
            .nextTask()
            .map(next -> nextTask(next, review.reference(), view))
            .orElse(Link.to("No open tasks", "")),
        review.nextTask().flatMap(next -> due(next, view)).orElse(new DueLabel("", "")));
  }

  private static Optional<DueLabel> due(LiveReviews.NextTask next, HomeView view) {
    Task task = next.task();
    return task.dueBefore()
        .filter(due -> !task.isAhead(view.now()))
        .map(due -> DueLabel.of(due, task.isTarget(), next.lateBy(), view.now()));
  }

  private static Clock clock(ClockSnapshot.Reading reading, Instant now) {
    ClockSnapshot clock = reading.clock();

    DueLabel due = DueLabel.of(clock.dueBefore(), clock.target(), Optional.empty(), now);
    return new Clock(
        position(reading, now),
        reading.passed() ? new DueLabel(due.text(), "late") : due,
        clock.length(),
        String.format(Locale.ROOT, "%.2f", reading.elapsed() * clock.length()),
        clock.length() <= MAX_SEGMENTS,
        reading.passed() ? "late" : due.urgency());
  }

  private static String position(ClockSnapshot.Reading reading, Instant now) {
    if (reading.position() == 0) {
      return "Day 1 is " + CaseDates.brief(reading.firstDay(), LondonTime.dayOf(now));
    }
    ClockSnapshot clock = reading.clock();
    String position =
        (clock.unit() == StatutoryClock.Unit.MONTH ? "Month " : "Day ") + reading.position();
    return reading.position() > clock.length() ? position : position + " of " + clock.length();
  }

  private static Link meeting(LiveReviews.Review review, String caseUrl, HomeView view) {
    if (review.meeting().isEmpty()) {
      if (!review.needsMeeting()) {
        return Link.to("None", "");
      }
      return view.caller().canBookMeetings()
          ? Link.to("Book a meeting", caseUrl + "/meetings")
          : Link.to("Not booked", "");
    }
    EventTime starts = review.meeting().get().starts();
    LocalDate today = LondonTime.dayOf(view.now());
    String day = CaseDates.brief(starts.day(), today);
    if (starts.day().isBefore(today)) {
      return Link.to((review.needsMeeting() ? "Was due " : "Held ") + day, "");
    }
    return Link.to(starts.dayOnly() ? day : day + ", " + LondonTime.formatTime(starts.start()), "");
  }

  private static Link nextTask(LiveReviews.NextTask next, String reference, HomeView view) {
    Task task = next.task();
    if (task.isAhead(view.now())) {
      LocalDate day = LondonTime.dayOf(task.timing().from().orElseThrow());
      return Link.to(
          switch (task.kind()) {
            case DECIDE_AT_MEETING -> "Waiting for the meeting";
            case CHECK_DELIVERY -> "A notice is being sent";
            default -> "Nothing to do until " + CaseDates.brief(day, LondonTime.dayOf(view.now()));
          },
          "");
    }
    if (next.own()) {
      return Link.to(task.name(), TaskLine.href(view.caller(), reference, task));
    }
    return Link.to(task.waitingFor(next.owners()), "");
  }
}
