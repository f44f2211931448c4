package org.candour.config.paths;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.config.PolicyFixtures;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.pathway.SkipReason;
import org.candour.domain.time.LondonTime;
import org.candour.engine.scrutiny.ReviewFigures;
import org.candour.engine.scrutiny.ReviewFigures.Concern;
import org.candour.engine.summary.CaseSummariser;
import org.candour.engine.summary.ExceptionItem;
import org.candour.engine.summary.ReviewSummary;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Late returns in the figure for deadlines missed")
class MissedReturnsTest {
  private static final String SET_BY_CASE = "set by case: As the request says.";
  private static final String ON_THE_16TH = "within: 2 weeks, of: referral";
  private static final String POLICY =
      PolicyFixtures.HEADER
          + """
          tags: { business-unit: the business unit }
          agencies: { police: { name: Police }, hospital: { name: Hospital } }
          posts: { manager: { name: Manager, is: business-unit } }
          reviews:
            local:
              name: Local review
              concept: local review
              rule: NS-01
              says: Cases are reviewed.
              cites: Handbook
              level: remind
              referral: { rule: NS-01 }
              steps:
                returns: { duty: Returns, who: each involved agency, rule: NS-01, answers: { given: Given }, LIMIT, needed until: decide }
                decide:
                  decision: What next
                  who: manager
                  rule: NS-01
                  options: { none: No review, stop: { name: Stop, closes: yes } }
                  if they disagree: not set
          """;

  /** A case that is referred on 2 March. */
  private record Case(CaseDriver driver) {
    static Case asking(String limit, String... agencies) {
      CaseDriver driver =
          CaseDriver.of(PolicyFixtures.parse(POLICY.replace("LIMIT", limit)))
              .post("manager")
              .by("manager")
              .refers("local", "police", Map.of(), Map.of());
      return new Case(driver.does(driver.agencies(agencies)));
    }

    Case give(String agency, int today, int due) {
      driver
          .on(march(today).toString())
          .because("Invented.")
          .does(
              new AgencyEvent.AgenciesAsked(
                  CaseDriver.REVIEW,
                  "returns",
                  Set.of(agency),
                  Optional.of(march(due)),
                  false,
                  Map.of()));
      return this;
    }

    Case returned(String agency, int today) {
      String day = march(today).toString();
      driver.on(day).reporting(day).does(driver.returned("returns", agency, "given")).by("manager");
      return this;
    }

    ReviewSummary summary() {
      return new CaseSummariser(driver.caseFile(), driver.assessment())
          .summarise("case")
          .reviews()
          .get(0)
          .asAt(LondonTime.dayOf(driver.now()))
          .orElseThrow();
    }

    List<Integer> days(Concern concern) {
      ReviewFigures figures = summary().conduct().orElseThrow();
      return figures.daysOf(concern).stream().map(LocalDate::getDayOfMonth).toList();
    }
  }

  private static LocalDate march(int day) {
    return LocalDate.of(2026, 3, day);
  }

  @ParameterizedTest
  @ValueSource(strings = {SET_BY_CASE, ON_THE_16TH})
  void a_return_that_misses_its_own_date_counts_once_every_return_is_in(String limit) {
    Case late = Case.asking(limit, "hospital").give("hospital", 2, 10).returned("hospital", 12);

    assertThat(late.summary().exceptions().items())
        .extracting(ExceptionItem::detail)
        .containsExactly(ExceptionItem.Detail.RETURN_LATE);
    assertThat(late.days(Concern.LATE)).containsExactly(11);
  }

  @ParameterizedTest
  @ValueSource(strings = {SET_BY_CASE, ON_THE_16TH})
  void a_return_that_meets_its_own_date_does_not_count(String limit) {
    Case timely = Case.asking(limit, "hospital").give("hospital", 2, 10).returned("hospital", 10);

    assertThat(timely.days(Concern.LATE)).isEmpty();
  }

  @Test
  void a_return_is_overdue_until_it_comes_and_then_missed_although_another_is_awaited() {
    Case late = Case.asking(SET_BY_CASE, "hospital", "police").give("hospital", 2, 10);
    late.give("police", 2, 20).driver().on("2026-03-11");
    assertThat(late.days(Concern.OVERDUE)).containsExactly(11);
    assertThat(late.days(Concern.LATE)).isEmpty();

    late.returned("hospital", 12);

    assertThat(late.days(Concern.OVERDUE)).isEmpty();
    assertThat(late.days(Concern.LATE)).containsExactly(11);
  }

  @ParameterizedTest
  @ValueSource(strings = {SET_BY_CASE, ON_THE_16TH})
  void returns_that_miss_one_date_count_once(String limit) {
    Case late = Case.asking(limit, "hospital", "police");
    if (limit.equals(SET_BY_CASE)) {
      late.give("hospital", 2, 16).give("police", 2, 16);
    }

    assertThat(late.returned("hospital", 18).days(Concern.LATE)).containsExactly(17);
    assertThat(late.returned("police", 19).days(Concern.LATE)).containsExactly(17);
  }

  @ParameterizedTest(name = "more time is given on {0} March, and the return is ended by {1}")
  @CsvSource({
    "10, sending, 0",
    "11, sending, 1",
    "10, closing, 0",
    "11, closing, 1",
    "10, none, 0",
    "11, none, 1",
    "10, stop, 0",
    "11, stop, 1"
  })
  void more_time_clears_a_date_only_if_it_has_not_passed(int given, String ending, int missed) {
    Case extended =
        Case.asking(SET_BY_CASE, "hospital").give("hospital", 2, 10).give("hospital", given, 25);
    assertThat(extended.days(Concern.LATE)).hasSize(missed);

    CaseDriver driver = extended.driver().on("2026-03-20");
    switch (ending) {
      case "sending" -> extended.returned("hospital", 20);
      case "closing" ->
          driver.does(
              new ReturnEvent.ReturnClosed(
                  CaseDriver.REVIEW,
                  "returns",
                  "hospital",
                  Map.of(ReturnEvent.REASON, CaseDriver.text("Invented."))));
      default ->
          driver.does(
              driver.decides(
                  "decide",
                  ending,
                  Map.of(SkipReason.keyOf("returns"), CaseDriver.text("Invented."))));
    }

    assertThat(extended.days(Concern.LATE)).hasSize(missed).allMatch(day -> day == 11);
  }
}
