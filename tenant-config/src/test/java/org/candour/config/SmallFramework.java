package org.candour.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import org.candour.config.calendar.BankHolidays;
import org.candour.config.error.FrameworkError;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.example.ExampleResult;

/**
 * Test fixture: a small valid framework of a fictional partnership, with ways to break it in one
 * place.
 */
record SmallFramework(String text) {
  static final String SOUND =
      """
      partnership: northshire
      name: Northshire
      version: 4
      in force from: 2026-04-01
      changes: The quorum gains the police.
      documents: { Handbook: Northshire Handbook }
      calendar: { bank holidays: england-and-wales, day of receipt: day 0 }
      tags: { local-authority: the council, police: the police, business-unit: the business unit }
      agencies:
        council: { name: Northshire Council, is: local-authority }
        force: { name: Northshire Constabulary, is: police }
      posts:
        manager: { name: Manager, is: business-unit }
        director: { name: Director, agency: council }
      outside: { ministry: The ministry }
      facts:
        harmed: { name: Was harmed, takes: yes or no, personal: no }
        aware: { name: When the council knew, takes: date, personal: no }
        place: { name: Where, one of: { here: Here, away: Away }, personal: no }
      bodies:
        case-panel:
          name: Case Panel
          rule: NS-A-01
          says: Two seats.
          cites: Handbook, Panel
          level: refuse
          seats:
            council: { name: Council, agency: council, held by: director }
            police: { name: Police, agency: force }
          chair: not set
          quorum:
            rule: NS-C-01
            says: The council and the police.
            cites: Handbook, Panel
            level: refuse
            each of: [local-authority, police]
            online: counts
          decides by: not set
      ladders:
        up: { name: Up, rule: NS-A-01, rungs: [{ who: director }] }
      reviews:
        appraisal:
          name: Appraisal
          concept: rapid review
          rule: NS-G-01
          says: Cases are appraised.
          cites: Handbook
          level: refuse
          tests:
            harm: { name: Harm, rule: NS-G-01, strength: must meet, any of: [{ fact: harmed }, { fact: place, is: here }] }
          referral: { rule: NS-G-01, facts: [harmed, aware, place] }
          steps:
            notify:
              duty: Ministry told
              who: local-authority
              rule: NS-G-01
              within: 5 working days
              of: aware
              closed office days count: yes
              tells: ministry
            meet:
              decision: What next
              who: case-panel
              after: [notify]
              rule: NS-G-01
              between: 7 and 13 working days
              of: referral
              options: { review: A review, none: Nothing }
              if they disagree: up
            agree:
              endorsement: Director agrees
              on: meet
              who: director
              rule: NS-G-01
              by: day 14
              of: referral
              outcomes: { yes: { name: Agrees, then: goes on }, no: { name: Does not, then: goes back } }
              silence means: waits
            begin: { duty: Review begun, who: manager, after: [{ meet: review }], rule: NS-G-01, within: 2 weeks, of: meet }
      """;

  static SmallFramework with(String original, String replacement) {
    return new SmallFramework(SOUND).and(original, replacement);
  }

  /** Returns a copy with one more replacement. */
  SmallFramework and(String original, String replacement) {
    assertTrue(text.contains(original), () -> "the small framework has no: " + original);
    return new SmallFramework(text.replace(original, replacement));
  }

  /** Returns a copy with this text removed. */
  SmallFramework without(String fragment) {
    return and(fragment, "");
  }

  /** Asserts that the framework is valid and that the example passes. */
  void assertExamplePasses(String... lines) {
    assertEquals(List.of(), runExample(lines).differences());
  }

  /**
   * Runs a review example made of these lines. The facts of the case are supplied unless a line
   * gives them.
   */
  ExampleResult runExample(String... lines) {
    StringBuilder example =
        new StringBuilder("examples:\n  one:\n    name: One\n    review: appraisal\n");
    if (Stream.of(lines).noneMatch(line -> line.startsWith("facts:"))) {
      example.append("    facts: { harmed: yes, aware: 2026-05-29, place: here }\n");
    }
    Stream.of(lines).forEach(line -> example.append("    ").append(line).append('\n'));
    FrameworkReadResult reading = new SmallFramework(text + example).read();
    assertEquals(
        List.of(), reading.frameworkErrors().stream().map(FrameworkError::describe).toList());
    return reading
        .examples()
        .run(reading.framework().orElseThrow(), BankHolidays.of("england-and-wales"))
        .get(0);
  }

  FrameworkReadResult read() {
    return PolicyFixtures.read(text);
  }

  List<FrameworkError> errors() {
    return read().frameworkErrors();
  }

  /** Asserts that there is exactly one error and returns its kind. */
  Kind onlyErrorKind() {
    List<FrameworkError> all = errors();
    assertEquals(
        1, all.size(), () -> all.stream().map(FrameworkError::describe).toList().toString());
    return all.get(0).kind();
  }

  /** Asserts that there is exactly one error, located where this text begins, and returns it. */
  FrameworkError onlyErrorAt(String where) {
    List<FrameworkError> all = errors();
    assertEquals(
        1, all.size(), () -> all.stream().map(FrameworkError::describe).toList().toString());
    int index = text.indexOf(where);
    assertTrue(index >= 0, () -> "not in the text: " + where);
    String before = text.substring(0, index);
    int line = (int) before.chars().filter(c -> c == '\n').count() + 1;
    int column = index - before.lastIndexOf('\n');
    assertEquals(
        line + ":" + column, all.get(0).location().line() + ":" + all.get(0).location().column());
    return all.get(0);
  }
}
