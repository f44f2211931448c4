package org.candour.web.cases;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.DeadlineCalculation;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepDeadline;
import org.candour.web.common.ReasonView;

/**
 * A deadline and how it was calculated.
 *
 * @param responsibleParty who is responsible, with a note if the role is vacant
 * @param unassignedReason that note alone; empty if the role is filled
 * @param day the formatted date; empty until there is one
 * @param message the starting point and the calculation
 * @param notes caveats about the date
 */
public record DeadlineView(
    String name,
    String responsibleParty,
    String unassignedReason,
    String day,
    DueLabel tag,
    String message,
    List<String> notes,
    ReasonView rule) {

  static DeadlineView of(StepDeadline due, Instant now) {
    return new DeadlineView(
        due.stepName(),
        responsibleParty(due, due.responsiblePartyName()),
        due.unassignedReason().orElse(""),
        day(due, now),
        DueLabel.of(due, now),
        due.message(),
        notes(due),
        ReasonView.of(due.rule()));
  }

  /** Returns the responsible party, with a note if the role is vacant. */
  static String responsibleParty(StepDeadline due, String name) {
    return name
        + due.unassignedReason()
            .map(
                message ->
                    " ("
                        + message.substring(0, 1).toLowerCase(Locale.UK)
                        + message.substring(1)
                        + ")")
            .orElse("");
  }

  /** Merges deadlines that differ only in who is responsible into one line that names them all. */
  static List<DeadlineView> merge(List<DeadlineView> all) {
    Map<DeadlineView, List<String>> alike = new LinkedHashMap<>();
    all.forEach(
        deadlineView ->
            alike
                .computeIfAbsent(deadlineView.owedBy(""), same -> new ArrayList<>())
                .add(deadlineView.responsibleParty()));
    return alike.entrySet().stream()
        .map(group -> group.getKey().owedBy(Sentence.and(group.getValue())))
        .toList();
  }

  private DeadlineView owedBy(String others) {
    return new DeadlineView(name, others, unassignedReason, day, tag, message, notes, rule);
  }

  /**
   * Formats the last day, or the time for a limit counted in hours. Empty until there is a date.
   */
  static String day(StepDeadline due, Instant now) {
    return due.calculation()
        .filter(r -> r.limit().endsAtExactTime() && due.extendedFrom().isEmpty())
        .map(DeadlineCalculation::date)
        .or(() -> due.day().map(day -> CaseDates.brief(day, LondonTime.dayOf(now))))
        .map(day -> day + due.closed().map(why -> " (" + why + ")").orElse(""))
        .orElse("");
  }

  private static List<String> notes(StepDeadline due) {
    List<String> notes = new ArrayList<>();
    due.opens().ifPresent(o -> notes.add("Not before " + o.date() + "."));
    due.extendedFrom()
        .ifPresent(
            d -> notes.add("It was " + LondonTime.format(d) + " before the deadline was changed."));
    due.firstDay()
        .filter(first -> due.basis().relaxed())
        .map(LondonTime::format)
        .ifPresent(
            first -> notes.add("The policy changed this date. It was first due on " + first + "."));
    if (due.target()) {
      notes.add("This is a target date, so the task is not overdue if it passes.");
    }
    due.calculation()
        .filter(DeadlineCalculation::assumed)
        .ifPresent(
            r -> notes.add("The time is not known, so we have counted from the start of the day."));
    return notes;
  }
}
