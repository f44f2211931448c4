package org.candour.web.cases;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.candour.engine.progress.Due;
import org.candour.rule.Sentence;
import org.candour.time.Civil;
import org.candour.time.Reckoning;
import org.candour.web.shared.Badge;
import org.candour.web.shared.ReasonView;

/**
 * A deadline and how it was calculated.
 *
 * @param owes who is responsible, with a note if the role is vacant
 * @param nobody that note alone; empty if the role is filled
 * @param day the formatted date; empty until there is one
 * @param says the starting point and the calculation
 * @param notes caveats about the date
 */
public record Deadline(
    String name,
    String owes,
    String nobody,
    String day,
    Badge badge,
    String says,
    List<String> notes,
    ReasonView rule) {

  static Deadline of(Due due, Instant now) {
    return new Deadline(
        due.stepName(),
        owes(due, due.owesName()),
        due.nobody().orElse(""),
        day(due),
        Badge.of(due, now),
        due.says(),
        notes(due),
        ReasonView.of(due.rule()));
  }

  /** Returns the responsible party, with a note if the role is vacant. */
  static String owes(Due due, String name) {
    return name
        + due.nobody()
            .map(
                says ->
                    " (" + says.substring(0, 1).toLowerCase(Locale.UK) + says.substring(1) + ")")
            .orElse("");
  }

  /** Merges deadlines that differ only in who is responsible into one line that names them all. */
  static List<Deadline> together(List<Deadline> all) {
    Map<Deadline, List<String>> alike = new LinkedHashMap<>();
    all.forEach(
        one -> alike.computeIfAbsent(one.owedBy(""), same -> new ArrayList<>()).add(one.owes()));
    return alike.entrySet().stream()
        .map(one -> one.getKey().owedBy(Sentence.and(one.getValue())))
        .toList();
  }

  private Deadline owedBy(String others) {
    return new Deadline(name, others, nobody, day, badge, says, notes, rule);
  }

  /**
   * Formats the last day, or the time for a limit counted in hours. Empty until there is a date.
   */
  static String day(Due due) {
    return due.reckoning()
        .filter(r -> r.limit().toTheMoment() && due.extendedFrom().isEmpty())
        .map(Reckoning::date)
        .or(() -> due.day().map(Civil::words))
        .map(day -> day + due.closed().map(why -> " (" + why + ")").orElse(""))
        .orElse("");
  }

  private static List<String> notes(Due due) {
    List<String> notes = new ArrayList<>();
    due.opens().ifPresent(o -> notes.add("Not before " + o.date() + "."));
    due.extendedFrom()
        .ifPresent(d -> notes.add("It was " + Civil.words(d) + " before it was changed."));
    if (due.target()) {
      notes.add("A target: passing it is shown, and is not called overdue.");
    }
    due.reckoning()
        .filter(Reckoning::assumed)
        .ifPresent(
            r -> notes.add("The hour is not known, so it is counted from the start of the day."));
    return notes;
  }
}
