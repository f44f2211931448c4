package org.candour.web.policy.calendar;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.candour.application.common.request.Caller;
import org.candour.application.policy.calendar.ClosureImpact;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.calendar.MovedDate;
import org.candour.engine.calendar.MovedDate.Change;
import org.candour.web.common.ReasonView;
import org.candour.web.common.Urls;

/**
 * The deadlines that a closure would move, most important first. Statutory limits are grouped
 * separately.
 *
 * @param summary a summary of how many dates move, and in how many cases
 * @param outOfOrder the steps that would fall due after a step that depends on them
 * @param moreOutOfOrder the number of further out-of-order steps that are not listed
 */
public record ClosureImpactSection(
    String summary, List<OutOfOrderLine> outOfOrder, int moreOutOfOrder, List<Group> groups) {
  /** The most dates shown in one group. */
  private static final int MAX_ROWS = 50;

  /**
   * Dates that are affected in the same way.
   *
   * @param more the number of further dates that are not listed
   */
  public record Group(String id, String title, String message, List<Row> rows, int more) {}

  /** A sentence about two steps of a case that would be out of order. */
  public record OutOfOrderLine(String reference, String href, String message) {}

  /** One affected deadline. */
  public record Row(
      String reference,
      String href,
      String step,
      String responsibleParty,
      String from,
      String to,
      ReasonView rule) {
    Row staying(boolean law) {
      String why = law ? "Unchanged: set by law" : "Unchanged: set by national guidance";
      return new Row(reference, href, step, responsibleParty, from, why, rule);
    }
  }

  static ClosureImpactSection of(ClosureImpact impact, Caller caller) {
    List<Group> groups = new ArrayList<>();
    Predicate<ClosureImpact.Moved> law = ClosureImpactSection::isLaw;
    addGroup(
        groups,
        impact,
        caller,
        "freed",
        "No longer overdue",
        "",
        law.negate(),
        Change.NO_LONGER_OVERDUE);
    addGroup(
        groups,
        impact,
        caller,
        "late",
        "Will become overdue",
        "",
        law.negate(),
        Change.BECOMES_OVERDUE);
    addGroup(groups, impact, caller, "moved", "New due date", "", law.negate(), Change.MOVES);
    addGroup(
        groups,
        impact,
        caller,
        "law",
        "Deadlines set by law",
        "These deadlines will move. The partnership should confirm that its non-working"
            + " days apply to them.",
        law,
        Change.values());
    addUnmovedGroup(groups, impact, caller);
    return new ClosureImpactSection(
        message(impact),
        impact.outOfOrder().stream()
            .limit(MAX_ROWS)
            .map(
                misplaced ->
                    new OutOfOrderLine(
                        misplaced.reference(),
                        href(misplaced.reference(), caller),
                        misplaced.steps().message()))
            .toList(),
        Math.max(0, impact.outOfOrder().size() - MAX_ROWS),
        groups);
  }

  private static void addUnmovedGroup(List<Group> groups, ClosureImpact impact, Caller caller) {
    List<ClosureImpact.Moved> unchanged = impact.stay();
    if (!unchanged.isEmpty()) {
      groups.add(
          new Group(
              "stays",
              "Deadlines that will not change",
              "These are not local deadlines, so your non-working days do not affect them.",
              unchanged.stream()
                  .limit(MAX_ROWS)
                  .map(moved -> row(moved, caller).staying(isLaw(moved)))
                  .toList(),
              Math.max(0, unchanged.size() - MAX_ROWS)));
    }
  }

  private static boolean isLaw(ClosureImpact.Moved moved) {
    return moved.date().due().rule().cites().isLaw();
  }

  private static void addGroup(
      List<Group> groups,
      ClosureImpact impact,
      Caller caller,
      String id,
      String title,
      String message,
      Predicate<ClosureImpact.Moved> filter,
      Change... changes) {
    List<ClosureImpact.Moved> matching =
        impact.moved().stream()
            .filter(filter)
            .filter(moved -> List.of(changes).contains(moved.date().change()))
            .toList();
    if (!matching.isEmpty()) {
      groups.add(
          new Group(
              id,
              title,
              message,
              matching.stream().limit(MAX_ROWS).map(moved -> row(moved, caller)).toList(),
              Math.max(0, matching.size() - MAX_ROWS)));
    }
  }

  private static String message(ClosureImpact impact) {
    if (impact.moved().isEmpty()) {
      return "No deadlines will change in any live case.";
    }
    int dates = impact.moved().size();
    return Plural.count(dates, "deadline will change, in ", "deadlines will change, in ")
        + impact.affectedCases()
        + " of "
        + Plural.count(impact.cases(), "live case")
        + ".";
  }

  private static Row row(ClosureImpact.Moved moved, Caller caller) {
    MovedDate date = moved.date();
    StepDeadline due = date.due();
    return new Row(
        moved.reference(),
        href(moved.reference(), caller),
        due.stepName(),
        due.responsiblePartyName(),
        day(date.before(), "Not due"),
        day(date.after(), "No longer due"),
        ReasonView.of(due.rule()));
  }

  private static String href(String reference, Caller caller) {
    return Urls.inPartnership(caller, "cases", reference);
  }

  private static String day(Optional<StepDeadline> due, String otherwise) {
    return due.flatMap(StepDeadline::day).map(LondonTime::format).orElse(otherwise);
  }
}
