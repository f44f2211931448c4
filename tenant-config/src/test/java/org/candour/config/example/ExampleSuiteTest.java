package org.candour.config.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import org.candour.config.FrameworkReadResult;
import org.candour.config.PolicyFixtures;
import org.candour.config.ValidFrameworkFixture;
import org.candour.config.calendar.BankHolidays;
import org.candour.config.error.FrameworkError;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("An example of a framework")
class ExampleSuiteTest {
  private static final String REFERRED =
      """
      examples:
        referred:
          name: Referred on 1 June 2026
          rules: [NS-G-01]
          review: appraisal
          facts: { harmed: yes, aware: 2026-05-29, place: here }
          when: { at: 2026-06-01, by: council, refer: appraisal }
          then: { due: { NS-G-01: "2026-06-05, 2026-06-10 to 2026-06-18, 2026-06-19, not running" } }
      """;

  private static FrameworkReadResult read(String examples) {
    return PolicyFixtures.read((ValidFrameworkFixture.TEXT + examples));
  }

  private static ExampleResult only(String example) {
    FrameworkReadResult reading = read(REFERRED + example.indent(2));
    assertEquals(
        List.of(), reading.frameworkErrors().stream().map(FrameworkError::describe).toList());
    List<ExampleResult> results =
        reading
            .examples()
            .run(reading.framework().orElseThrow(), BankHolidays.of("england-and-wales"));
    return results.get(results.size() - 1);
  }

  private static void assertPasses(String example) {
    assertEquals(List.of(), only(example).differences());
  }

  private static String fails(String example) {
    ExampleResult result = only(example);
    assertEquals(1, result.differences().size(), result::summary);
    return result.differences().get(0);
  }

  @Test
  void that_was_not_started_in_time_is_not_a_failure() {
    FrameworkReadResult reading = read(REFERRED);

    List<ExampleResult> results =
        reading
            .examples()
            .run(
                reading.framework().orElseThrow(),
                BankHolidays.of("england-and-wales"),
                Duration.ZERO);

    assertEquals(ExampleResult.Status.NOT_RUN, results.get(0).status());
  }

  @Nested
  class Passes {

    @Test
    void when_a_person_may_be_appointed_and_then_takes_the_seat() {
      assertPasses(
          """
          police-named:
            name: The police name somebody
            given: [{ appoint: eve, agency: force, seat: police, body: case-panel }]
            when: { meet: case-panel, present: [director, eve] }
            then: { quorum: quorate }
          """);
    }

    @Test
    void when_a_place_is_taken_by_a_person_the_example_names() {
      assertPasses(
          """
          taken:
            name: The place is taken
            people: { dan: { agency: force, seat: police, body: case-panel } }
            when: { appoint: eve, agency: force, seat: police, body: case-panel }
            then: { refused: NS-A-01, says: is full }
          """);
    }

    @Test
    void for_each_of_its_rows() {
      FrameworkReadResult reading =
          read(
              """
              examples:
                harm:
                  name: Harm
                  review: appraisal
                  facts: { harmed: no, place: away }
                  rows:
                    - { then: { tests: { NS-G-01: no } } }
                    - { facts: { place: here }, then: { tests: { NS-G-01: yes } } }
                    - { facts: { harmed: not known }, then: { tests: { NS-G-01: not known } } }
              """);
      List<ExampleResult> results =
          reading
              .examples()
              .run(reading.framework().orElseThrow(), BankHolidays.of("england-and-wales"));
      assertEquals(3, results.size());
      assertTrue(results.stream().allMatch(ExampleResult::passed), results::toString);
    }
  }

  @Nested
  class Fails {
    @Test
    void when_an_expected_refusal_is_accepted_and_says_so() {
      String message =
          fails(
              """
              told:
                name: Told
                from: referred
                when: { at: 2026-06-02, do: notify }
                then: { refused: NS-G-01 }
              """);
      assertEquals("Expected it to be refused for [NS-G-01], but it was admitted.", message);
    }

    @Test
    void when_what_is_given_is_refused_and_says_why() {
      String message =
          fails(
              """
              unready:
                name: Unready
                from: referred
                given: [{ do: begin }]
              """);
      assertTrue(message.contains("was refused: “What next” comes first"), message);
    }

    @Test
    void when_the_date_differs_and_reports_both() {
      String message =
          fails(
              """
              dated:
                name: Dated
                from: referred
                then: { overdue: NS-G-01 }
              """);
      assertEquals("Overdue: expected [NS-G-01], but it is none.", message);
    }
  }

  @Nested
  class Is_invalid {
    @Test
    void when_it_names_what_the_framework_does_not_have() {
      List<String> kinds =
          read(
                  """
                  examples:
                    odd:
                      name: Odd
                      rules: NS-X-99
                      review: appraisal
                      facts: { harmd: yes, place: nowhere }
                      when: { do: notfy, at: someday }
                      thn: {}
                  """)
              .frameworkErrors()
              .stream()
              .map(d -> d.kind().name())
              .sorted()
              .toList();
      assertEquals(
          List.of(
              "BAD_VALUE", "DANGLING", "DANGLING", "DANGLING", "NO_ANSWER_TO_IT", "UNKNOWN_KEY"),
          kinds);
    }
  }
}
