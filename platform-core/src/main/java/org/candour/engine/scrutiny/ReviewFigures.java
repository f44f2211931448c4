package org.candour.engine.scrutiny;

import java.time.LocalDate;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The figures of one review in the vocabulary shared by all partnerships, which is the basis of
 * every comparison. They name no person and no local step.
 *
 * @param concept the review type in the shared vocabulary
 * @param received the date its referral was received
 * @param days the calendar days from the referral to each stage reached
 * @param decided the outcomes of its decisions, in the shared vocabulary
 * @param limitsInTime how many binding time limits it met, ignoring targets
 * @param concerns the days on which each concern arose. An open deadline is listed under the day
 *     from which it will be overdue, so that stored figures need only {@link #asAt}
 */
public record ReviewFigures(
    String reference,
    String review,
    String concept,
    LocalDate received,
    Map<Stage, Long> days,
    Set<String> decided,
    int limitsInTime,
    Map<Concern, List<LocalDate>> concerns) {

  public ReviewFigures {
    days = Map.copyOf(days);
    decided = Set.copyOf(decided);
    concerns = Map.copyOf(concerns);
  }

  public List<LocalDate> daysOf(Concern concern) {
    return concerns.getOrDefault(concern, List.of());
  }

  public int count(Concern concern) {
    return daysOf(concern).size();
  }

  /** Leaves out the concerns that arose after a day. */
  public ReviewFigures asAt(LocalDate day) {
    Map<Concern, List<LocalDate>> arisen = new EnumMap<>(Concern.class);
    concerns.forEach(
        (concern, all) ->
            arisen.put(concern, all.stream().filter(each -> !each.isAfter(day)).toList()));
    return new ReviewFigures(
        reference, review, concept, received, days, decided, limitsInTime, arisen);
  }

  /** The stages common to all review types, defined by the kind of step that reaches them. */
  public enum Stage {
    /** A recommendation was made. */
    RECOMMENDED,
    /** A second person or body responded to a decision. */
    ENDORSED,
    /** A decision was taken, as opposed to a recommendation. */
    DECIDED,
    /** The review ended. */
    ENDED
  }

  /** A warning sign that a scrutineer looks for. The constants' names are API codes. */
  public enum Concern {
    LATE,
    OVERDUE,
    INQUORATE,
    DISSENT,
    OVERRIDDEN,
    EXTENDED,
    UNANSWERED
  }
}
