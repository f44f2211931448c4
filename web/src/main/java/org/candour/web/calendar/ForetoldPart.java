package org.candour.web.calendar;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.candour.casework.closure.Foretold;
import org.candour.casework.request.Caller;
import org.candour.engine.closure.MovedDate;
import org.candour.engine.closure.MovedDate.Change;
import org.candour.engine.progress.Due;
import org.candour.time.Civil;
import org.candour.web.shared.Addresses;

/**
 * The deadlines that a closure would move, most important first. Statutory limits are grouped
 * separately.
 *
 * @param says a summary of how many dates move, and in how many cases
 * @param outOfOrder the steps that would fall due after a step that depends on them
 * @param unsaid the number of further out-of-order steps that are not listed
 */
public record ForetoldPart(
    String says, List<OutOfOrderLine> outOfOrder, int unsaid, List<Group> groups) {
  /** The most dates shown in one group. */
  private static final int MOST = 50;

  /**
   * Dates that are affected in the same way.
   *
   * @param more the number of further dates that are not listed
   */
  public record Group(String id, String title, String says, List<Row> rows, int more) {}

  /** A sentence about two steps of a case that would be out of order. */
  public record OutOfOrderLine(String reference, String href, String says) {}

  /** Returns an empty section, for use before the impact is calculated. */
  static ForetoldPart none() {
    return new ForetoldPart("", List.of(), 0, List.of());
  }

  /** One affected deadline. */
  public record Row(
      String reference,
      String href,
      String step,
      String owes,
      String from,
      String to,
      String rule) {
    Row staying(boolean law) {
      String why = law ? "Stays: the law sets it" : "Stays: national guidance sets it";
      return new Row(reference, href, step, owes, from, why, rule);
    }
  }

  static ForetoldPart of(Foretold foretold, Caller caller) {
    List<Group> groups = new ArrayList<>();
    Predicate<Foretold.Moved> law = ForetoldPart::isLaw;
    add(
        groups,
        foretold,
        caller,
        "freed",
        "No longer overdue",
        "",
        law.negate(),
        Change.NO_LONGER_OVERDUE);
    add(
        groups,
        foretold,
        caller,
        "late",
        "Overdue at once",
        "",
        law.negate(),
        Change.BECOMES_OVERDUE);
    add(groups, foretold, caller, "moved", "Due on another day", "", law.negate(), Change.MOVES);
    add(
        groups,
        foretold,
        caller,
        "law",
        "Limits that a law sets",
        "Whether your closed days move these is for the partnership to confirm. Here they do.",
        law,
        Change.values());
    stay(groups, foretold, caller);
    return new ForetoldPart(
        says(foretold),
        foretold.outOfOrder().stream()
            .limit(MOST)
            .map(
                one ->
                    new OutOfOrderLine(
                        one.reference(), href(one.reference(), caller), one.steps().says()))
            .toList(),
        Math.max(0, foretold.outOfOrder().size() - MOST),
        groups);
  }

  private static void stay(List<Group> groups, Foretold foretold, Caller caller) {
    List<Foretold.Moved> its = foretold.stay();
    if (!its.isEmpty()) {
      groups.add(
          new Group(
              "stays",
              "Limits that stay",
              "Your office does not set these, so its closed days count in them.",
              its.stream().limit(MOST).map(one -> row(one, caller).staying(isLaw(one))).toList(),
              Math.max(0, its.size() - MOST)));
    }
  }

  private static boolean isLaw(Foretold.Moved moved) {
    return moved.date().due().rule().cites().isLaw();
  }

  private static void add(
      List<Group> groups,
      Foretold foretold,
      Caller caller,
      String id,
      String title,
      String says,
      Predicate<Foretold.Moved> which,
      Change... changes) {
    List<Foretold.Moved> its =
        foretold.moved().stream()
            .filter(which)
            .filter(moved -> List.of(changes).contains(moved.date().change()))
            .toList();
    if (!its.isEmpty()) {
      groups.add(
          new Group(
              id,
              title,
              says,
              its.stream().limit(MOST).map(moved -> row(moved, caller)).toList(),
              Math.max(0, its.size() - MOST)));
    }
  }

  private static String says(Foretold foretold) {
    if (foretold.moved().isEmpty()) {
      return "No date moves in any open case.";
    }
    int dates = foretold.moved().size();
    return (dates == 1 ? "1 date moves, in " : dates + " dates move, in ")
        + foretold.touched()
        + " of "
        + foretold.cases()
        + (foretold.cases() == 1 ? " open case." : " open cases.");
  }

  private static Row row(Foretold.Moved moved, Caller caller) {
    MovedDate date = moved.date();
    Due due = date.due();
    return new Row(
        moved.reference(),
        href(moved.reference(), caller),
        due.stepName(),
        due.owesName(),
        day(date.before(), "Not due"),
        day(date.after(), "No longer due"),
        due.rule().id().value());
  }

  private static String href(String reference, Caller caller) {
    return Addresses.of("p", caller.who().partnership().value(), "cases", reference);
  }

  private static String day(Optional<Due> due, String otherwise) {
    return due.flatMap(Due::day).map(Civil::words).orElse(otherwise);
  }
}
