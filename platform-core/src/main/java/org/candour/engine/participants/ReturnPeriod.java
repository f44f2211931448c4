package org.candour.engine.participants;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.validation.Journal;

/** The period that agencies are asked to cover in their returns. Either end may be left open. */
public record ReturnPeriod(Optional<LocalDate> from, Optional<LocalDate> to) {

  /** Reads it from the answers of a request. */
  public static ReturnPeriod in(Map<String, Value> answers) {
    return new ReturnPeriod(
        day(answers, AgencyEvent.AgenciesAsked.PERIOD_FROM),
        day(answers, AgencyEvent.AgenciesAsked.PERIOD_TO));
  }

  /** Returns the period that an agency was last asked to cover. */
  public static ReturnPeriod of(AgencyReturn owed, Journal journal) {
    return journal
        .active(AgencyEvent.AgenciesAsked.class)
        .filter(
            asked ->
                asked.review().equals(owed.review().review())
                    && asked.step().equals(owed.duty().id())
                    && asked.agencies().contains(owed.agency()))
        .map(asked -> in(asked.answers()))
        .filter(ReturnPeriod::isSet)
        .reduce((earlier, later) -> later)
        .orElse(in(Map.of()));
  }

  private static Optional<LocalDate> day(Map<String, Value> answers, String key) {
    return Optional.ofNullable(answers.get(key))
        .flatMap(value -> value.open().moment())
        .map(EventTime::day);
  }

  public boolean isSet() {
    return from.isPresent() || to.isPresent();
  }

  /** Returns it as the answers of a request. */
  public Map<String, Value> answers() {
    Map<String, Value> answers = new HashMap<>();
    from.ifPresent(
        day ->
            answers.put(AgencyEvent.AgenciesAsked.PERIOD_FROM, new Value.Moment(new OnDate(day))));
    to.ifPresent(
        day -> answers.put(AgencyEvent.AgenciesAsked.PERIOD_TO, new Value.Moment(new OnDate(day))));
    return answers;
  }

  /** Returns the instruction to agencies; empty if no period is set. */
  public String instruction() {
    if (!isSet()) {
      return "";
    }
    return "Cover the period "
        + from.map(day -> "from " + LondonTime.format(day) + " to ").orElse("up to ")
        + to.map(LondonTime::format).orElse("today")
        + ".";
  }
}
