package org.candour.config.parser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.FrameworkReadResult;
import org.candour.config.PolicyFixtures;
import org.candour.config.paths.CaseDriver;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.time.OnDate;
import org.candour.engine.validation.Ruling;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Fact dates in an impossible order")
class DayOrderTest {
  private static final String TEXT =
      PolicyFixtures.HEADER
          + """
      tags: { business-unit: the business unit }
      agencies: { council: { name: Eastshire Council } }
      posts:
        manager: { name: Manager, agency: council, is: business-unit }
      facts:
        born: { name: Date of birth, takes: date }
        harmed-on: { name: Day of the harm, takes: date }
        died-on: { name: Day of death, takes: date, not before: ORDER }
        called: { name: What the case is called, takes: short text }
      ladders: { up: { name: Up, rule: ES-1, rungs: [{ who: manager }] } }
      reviews:
        review:
          name: Review
          concept: rapid review
          rule: ES-1
          says: A case is reviewed.
          cites: Handbook
          level: refuse
          tests:
            child:
              rule: ES-1
              name: The person was a child
              strength: must meet
              all of: [{ born: born, on: harmed-on, under age: 18, words: The person was a child }]
          referral: { rule: ES-1 }
          steps:
            decide:
              decision: What is done
              who: manager
              rule: ES-1
              if they disagree: up
              options: { none: { name: Nothing more, closes: yes } }
      """;

  private final CaseDriver driver =
      CaseDriver.of(read("born").framework().orElseThrow()).post("manager").by("manager");

  private static FrameworkReadResult read(String order) {
    return PolicyFixtures.read(TEXT.replace("ORDER", order));
  }

  private static Value date(String text) {
    return Value.Partly.parse(text)
        .orElseGet(() -> new Value.Moment(new OnDate(LocalDate.parse(text))));
  }

  private Ruling facts(String... pairs) {
    Map<String, Value> facts = new java.util.HashMap<>();
    for (int i = 0; i < pairs.length; i += 2) {
      facts.put(pairs[i], date(pairs[i + 1]));
    }
    return driver.submit(new ReviewEvent.FactsRecorded(facts));
  }

  private static String refusal(Ruling ruling) {
    return assertInstanceOf(Ruling.Refused.class, ruling).reasons().get(0).message();
  }

  @Test
  void are_refused_at_the_field_where_the_framework_sets_it() {
    driver.submit(new ReviewEvent.CaseOpened("ES-1"));
    String wrong = "“Day of death” cannot be before “Date of birth”.";
    assertEquals(wrong, refusal(facts("born", "2019-03-04", "died-on", "2018-03-04")));
    assertInstanceOf(Ruling.Admitted.class, facts("born", "2019-03-04"));
    Ruling refused = facts("died-on", "2019-02");
    assertEquals(wrong, refusal(refused));
    assertEquals(Optional.of("died-on"), ((Ruling.Refused) refused).reasons().get(0).field());
    assertInstanceOf(Ruling.Admitted.class, facts("died-on", "2019"));
  }

  @Test
  void are_refused_in_a_correction_of_a_recorded_fact() {
    driver.submit(new ReviewEvent.CaseOpened("ES-1"));
    facts("born", "2019-03-04");
    facts("born", "2019-03-05", "died-on", "2020-01-01");
    Ruling older =
        driver.submit(new CorrectionEvent.Corrected(2, "born", Map.of("born", date("2021"))));
    assertInstanceOf(Ruling.Admitted.class, older);
    assertEquals(
        "“Day of death” cannot be before “Date of birth”.",
        refusal(
            driver.submit(new CorrectionEvent.Corrected(3, "born", Map.of("born", date("2021"))))));
  }

  @Test
  void are_flagged_where_only_an_age_is_tested_on_that_day() {
    driver.submit(new ReviewEvent.CaseOpened("ES-1"));
    assertInstanceOf(Ruling.Admitted.class, facts("born", "2019-03-04", "harmed-on", "2019-01-02"));
    List<EntryFlag> marks = driver.journal().get(1).verdict().marks();
    assertEquals(
        List.of("“Day of the harm” cannot be before “Date of birth”. Check both dates."),
        marks.stream().map(EntryFlag::says).toList());
    assertTrue(driver.journal().get(1).verdict().effective());
    facts("harmed-on", "2019");
    assertEquals(List.of(), driver.journal().get(2).verdict().marks());
  }

  @Test
  void are_set_between_facts_that_have_a_day() {
    assertTrue(
        read("born").frameworkErrors().isEmpty(), () -> read("born").frameworkErrors().toString());
    assertEquals(1, read("called").frameworkErrors().size());
    assertEquals(1, read("bron").frameworkErrors().size());
  }
}
