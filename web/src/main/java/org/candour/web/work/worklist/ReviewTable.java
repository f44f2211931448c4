package org.candour.web.work.worklist;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.common.store.ReviewProgressRow;
import org.candour.application.work.home.Desk;
import org.candour.application.work.home.HomeToday;
import org.candour.application.work.home.LiveReviews;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.LondonTime;
import org.candour.engine.progress.ClockSnapshot;
import org.candour.engine.progress.StatutoryClock;
import org.candour.web.cases.CaseDates;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.DueLabel;
import org.candour.web.cases.OfficerLabels;
import org.candour.web.common.Urls;

/**
 * View model for the table of live reviews.
 *
 * @param note says that only the most urgent are shown; empty if all are
 */
public record ReviewTable(String heading, String note, String allCases, List<Row> rows) {
  private static final int MAX_SEGMENTS = 31;

  /**
   * One review.
   *
   * @param facts its delay, or else its missing returns and its next meeting
   * @param clock its clock, if one is running
   * @param taskOverdue whether it is overdue although its clock does not show that
   * @param nationalDue the earlier national date of a late referral; empty otherwise
   * @param nextDue its first due date, for when no clock is running; may be empty
   */
  public record Row(
      String name,
      String href,
      String type,
      String stage,
      boolean delayed,
      List<String> facts,
      List<Clock> clock,
      boolean taskOverdue,
      String nationalDue,
      String nextDue,
      List<Lead> lead) {}

  /**
   * A review's lead officer, for the business unit.
   *
   * @param name empty if it has none
   * @param absence who covers for them; empty while they are at work
   */
  public record Lead(String name, String absence) {}

  /**
   * A clock bar.
   *
   * @param length the width of the drawing, in the clock's units
   * @param used the width to fill, in the same units
   * @param segmented whether there is room to draw each unit separately
   * @param nationalLimit the day on which the bar ends, if an earlier local date is due; else empty
   */
  public record Clock(
      String position,
      DueLabel due,
      int length,
      String used,
      boolean segmented,
      String colour,
      String nationalLimit) {}

  static ReviewTable of(HomeToday view) {
    LiveReviews reviews = view.reviews();
    return new ReviewTable(
        (reviews.total() == 0
                ? "No live reviews"
                : Sentence.capitalise(
                    Counts.of(reviews.total(), ListRows.COUNT_CAP, "live review")))
            + (view.caller().role() == PrimaryRole.CHAIR ? " that you can open" : ""),
        reviews.total() > reviews.rows().size() && !reviews.rows().isEmpty()
            ? "Showing the " + reviews.rows().size() + " most urgent."
            : "",
        Urls.inPartnership(view.caller(), "cases"),
        reviews.rows().stream().map(review -> row(review, view)).toList());
  }

  private static Row row(LiveReviews.Review review, HomeToday view) {
    ReviewProgressRow progress = review.progress();
    LocalDate today = LondonTime.dayOf(view.now());
    Optional<String> delay = progress.delay().map(open -> open.kind().label());
    return new Row(
        TaskLine.about(review.subject(), review.reference(), view.caller()),
        CaseHeader.url(view.caller(), review.reference()),
        progress.nameOr(review.typeName()),
        progress.stageLabel(),
        delay.isPresent(),
        delay.map(List::of).orElseGet(() -> awaited(review, today)),
        review
            .clock()
            .map(reading -> clock(reading, review.localDueBefore(), delay.isPresent(), view.now()))
            .stream()
            .toList(),
        review.overdue()
            && review
                .clock()
                .filter(reading -> reading.passed() && !reading.clock().target())
                .isEmpty(),
        progress.nationalDue().map(day -> CaseDates.brief(day, today)).orElse(""),
        review
            .nextDueBefore()
            .map(
                due ->
                    (DueDates.hasPassed(due, view.now()) ? "A task was due " : "Next task due ")
                        + CaseDates.brief(LondonTime.lastDay(due), today))
            .orElse(""),
        view.desk().map(desk -> lead(desk, review, view)).stream().toList());
  }

  private static Lead lead(Desk desk, LiveReviews.Review review, HomeToday view) {
    PersonId reader = view.caller().user().person();
    return Optional.ofNullable(desk.leads().get(review.reference()))
        .map(
            lead ->
                new Lead(
                    lead.person().equals(reader) ? "You" : lead.name(),
                    OfficerLabels.absence(lead, reader, LondonTime.dayOf(view.now()))))
        .orElse(new Lead("", ""));
  }

  /** A return may never come, so a missing one must not hide the meeting. */
  private static List<String> awaited(LiveReviews.Review review, LocalDate today) {
    ReviewProgressRow progress = review.progress();
    List<String> facts = new ArrayList<>();
    if (progress.returnsReceived() < progress.returnsRequested()) {
      facts.add(progress.returnsReceived() + " of " + progress.returnsRequested() + " received");
    }
    review
        .meeting()
        .map(meeting -> meeting.starts().day())
        .filter(day -> !day.isBefore(today))
        .ifPresent(day -> facts.add("Meeting " + CaseDates.brief(day, today)));
    return facts;
  }

  private static Clock clock(
      ClockSnapshot.Reading reading, Optional<Instant> local, boolean delayed, Instant now) {
    ClockSnapshot clock = reading.clock();
    Instant dueBefore = local.orElse(clock.dueBefore());
    boolean passed = local.map(first -> DueDates.hasPassed(first, now)).orElse(reading.passed());
    DueLabel due = DueLabel.of(dueBefore, clock.target(), Optional.empty(), now);
    String missed =
        (clock.target() ? "Target was " : "Was due ")
            + CaseDates.brief(LondonTime.lastDay(dueBefore), LondonTime.dayOf(now));
    return new Clock(
        position(reading, now),
        passed ? new DueLabel(missed, due.urgency()) : due,
        clock.length(),
        String.format(Locale.ROOT, "%.2f", reading.elapsed() * clock.length()),
        clock.length() <= MAX_SEGMENTS,
        delayed && !passed ? "soon" : due.urgency(),
        local.isPresent() ? CaseDates.brief(clock.due(), LondonTime.dayOf(now)) : "");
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
}
