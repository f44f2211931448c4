package org.candour.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.candour.config.error.FrameworkError;
import org.candour.config.error.FrameworkError.Kind;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each row changes the small framework in one place. The frameworks' examples test what the keys
 * do.
 */
@DisplayName("A mistake in a framework is reported")
class SemanticChecksTest {
  private static final String NEVER =
      "{ all of: [{ fact: harmed }, { none of: [{ fact: harmed }] }] }";
  private static final String SILENT = "silence means: waits";

  /** The last column, if there is one, is the text at which the error must be located. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # Order
          incompatible outcomes | { meet: review } | { meet: review }, { meet: none } | UNREACHABLE | after: [{ meet
          a condition on a later step | tells: ministry | when: { step: meet } | UNREACHABLE |
          a seat that depends on a step | agency: force | agency: force, when: { step: meet } | DANGLING |
          separation from a later step | tells: ministry | other agency than: begin | NOT_TOGETHER |
          blind to a later step | tells: ministry | blind to: meet | NOT_TOGETHER | blind to
          # Quorum
          more people than places | each of: [local-authority, police] | at least: 3 | QUORUM_OUT_OF_REACH | quorum:
          a seat that does not count | agency: force | agency: force, counts: no | QUORUM_OUT_OF_REACH | quorum:
          # Owners
          no owner | who: local-authority | '' | OWNER_NOT_SAID | notify:
          a step for an unset chair | who: manager | who: chair of case-panel | NOBODY_OWNS | who: chair
          a stage for an unset chair | { who: director } | { who: chair of case-panel } | NOBODY_OWNS | who: chair
          an extension by an unset chair | of: meet | of: meet, extension: { rule: NS-G-01, by: chair of case-panel } | NOBODY_OWNS | by: chair
          a post of one agency and of all | Director, agency: council | Director, agency: council, in every agency: yes | NOT_TOGETHER | director: {
          a meeting's mode with no meeting | of: meet | of: meet, takes a reason: { rule: NS-G-01, held: online } | NOT_TOGETHER |
          an unknown mode of meeting | of: meet | of: meet, takes a reason: { rule: NS-G-01, held: by telephone } | NOT_ONE_OF |
          # Dates
          counted from what is no date | of: aware | of: harmed | ANCHOR_NEVER_GIVES | of: harmed
          counted from itself | of: aware | of: notify | ANCHOR_NEVER_GIVES | of: notify
          counted from a later step | of: aware | of: agree | ANCHOR_NEVER_GIVES | of: agree
          a window that ends first | 7 and 13 | 13 and 7 | EMPTY_WINDOW | 13 and 7
          an impossible date | 2026-04-01 | 2026-02-30 | NO_SUCH_DAY | 2026-02-30
          not a duration | 5 working days | five days | BAD_VALUE | five days
          a decision that repeats | between: 7 and 13 working days | every: month | NOT_TOGETHER |
          # Escalation
          a block on an unknown outcome | name: Up | name: Up, blocks: { steps: [{ agree: perhaps }] } | DANGLING | steps: [{
          a block on its own decision | name: Up | name: Up, blocks: { steps: meet } | NOT_TOGETHER | steps: meet
          a block lifted by an outsider | name: Up | name: Up, blocks: { steps: begin, opened by: manager } | DANGLING | opened by
          # Outcomes
          reopening a later step | A review | { name: A review, reopens: begin } | NOT_TOGETHER | reopens
          reopening an unknown step | A review | { name: A review, reopens: ntify } | DANGLING | ntify
          a step after the end | A review | { name: A review, closes: yes } | UNREACHABLE | after: [{ meet
          endorsing a duty | on: meet | on: notify | UNREACHABLE | on: notify
          substituting an unknown option | goes on | goes on, decides instead: nothing | DANGLING |
          substituting and sending back | goes back | goes back, decides instead: none | NOT_TOGETHER |
          keeping part of what passes | goes on | goes on, the rest stands: yes | NOT_TOGETHER |
          # Conditions
          an empty test | [{ fact: harmed }, { fact: place, is: here }] | [] | NO_PARTS | harm:
          no answer named | place, is: here | place | ANSWER_NOT_SAID | { fact: place }
          a contradictory test | any of: [{ fact: harmed } | all of: [{ fact: place, is: away } | NEVER_HOLDS |
          an option for no case | Nothing | { name: Nothing, when: NEVER } | NEVER_HOLDS | when:
          a deadline for no case | within: 2 weeks, of: meet | limits: [{ within: 2 weeks, of: meet, when: NEVER }] | NEVER_HOLDS | when:
          """)
  void once(String mistake, String sound, String slip, Kind kind, String at) {
    SmallFramework small = SmallFramework.with(sound, slip.replace("NEVER", NEVER));
    assertThat(at == null ? small.onlyErrorKind() : small.onlyErrorAt(at).kind()).isEqualTo(kind);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a step after itself | tells: ministry | after: [notify] | steps.notify.after: “Ministry told” can never start
          a loop of steps | tells: ministry | after: [meet] | “Review begun” can never start
          only later alternatives | tells: ministry | after one of: [begin] | every step that it can follow comes after it
          an unknown outcome | of: meet | of: meet, when: { step: meet, came to: reviewed } | Did you mean “review”?
          a party with no seat | police: { name: Police, agency: force } | '' | no member represents the police
          a tag with no agency | , is: local-authority | '' | steps.notify.who: No one can be responsible
          a block on an unknown step | name: Up | name: Up, blocks: { steps: [begn] } | no step in a review that uses this escalation route “begn”
          a block on nothing | name: Up | name: Up, blocks: { opened by: director } | is missing
          a limit on the referral | referral: { | referral: { within: 5 days, of: aware, | “done by referral: yes”
          """)
  void with_its_cause(String mistake, String sound, String slip, String words) {
    assertSays(SmallFramework.with(sound, slip), words);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          reopening an earlier step | A review | { name: A review, reopens: [notify, meet] }
          substituting an option | goes on | goes on, decides instead: none
          silence that refuses | means: waits | means: refuses
          an answer that older YAML reads as false | away: Away | no: No
          """)
  void but_not_for(String setting, String original, String changed) {
    assertThat(SmallFramework.with(original, changed).errors()).isEmpty();
  }

  @Test
  void if_silence_or_a_limit_on_returns_has_no_outcome_to_apply() {
    SmallFramework neverReturns = SmallFramework.with("goes back", "goes on");
    SmallFramework agrees = SmallFramework.with(SILENT, "silence means: agrees");
    assertConflict(neverReturns.and(SILENT, "silence means: refuses"), "silence means");
    assertConflict(neverReturns.and(SILENT, SILENT + "\n        returns: once"), "returns");
    assertConflict(agrees.and("goes on", "goes on, decides instead: none"), "silence means");
    assertSays(
        agrees.without("        by: day 14\n        of: referral\n"),
        "“silence means: agrees” and “no deadline” cannot be used together.");
  }

  @Test
  void if_the_same_people_take_two_steps_that_are_blind_to_each_other() {
    String other = "other: { duty: Other, who: manager, rule: NS-G-01 }\n      ";
    assertSays(
        SmallFramework.with("begin: {", other + "begin: { blind to: other,"),
        "“blind to: other” and “who: Manager” cannot be used together.");
  }

  @Test
  void if_only_those_who_answered_are_asked_but_either_step_is_not_for_agencies() {
    SmallFramework sound =
        SmallFramework.with(
                "begin: {",
                "asked: { duty: Asked, who: every agency, rule: NS-G-01, answers: { yes: So it is, no: It is not } }\n      begin: {")
            .and("who: manager", "who: every agency, only who answered: { asked: yes }");
    assertThat(sound.errors()).isEmpty();
    assertThat(sound.and("asked: yes", "asked: maybe").onlyErrorKind()).isEqualTo(Kind.DANGLING);
    assertConflict(sound.and("{ asked: yes }", "notify"), "only who");
    assertConflict(sound.and("every agency, only", "manager, only"), "only who");
  }

  @Test
  void if_a_limit_counts_from_a_meeting_that_never_takes_the_case() {
    SmallFramework never =
        SmallFramework.with(
                "ladders:",
                "  other: { name: Other, rule: NS-A-01, seats: { a: { name: A } }, chair: not set, quorum: not set, decides by: not set }\nladders:")
            .and("of: meet", "of: next meeting of other");
    assertSays(never, "“next meeting in the calendar of other”");
    assertThat(never.and("meeting of", "meeting in the calendar of").errors()).isEmpty();
  }

  @Test
  void if_there_is_an_entry_for_each_of_what_is_not_a_list() {
    SmallFramework notes =
        SmallFramework.with(
            "tells: ministry",
            "asks: { notes: { name: Notes, repeats: { note: { name: Note, takes: text } }, one for each: harmed } }");
    String people = "people: { name: People, repeats: { name: { name: Name, takes: text } } }\n";
    assertThat(notes.onlyErrorKind()).isEqualTo(Kind.NOT_TOGETHER);
    assertThat(
            notes
                .and("each: harmed", "each: people")
                .and("harmed: {", people + "  harmed: {")
                .errors())
        .isEmpty();
  }

  @Test
  void if_a_casting_vote_or_a_kind_of_business_is_for_no_case() {
    SmallFramework sound =
        SmallFramework.with(
                "decides by: not set",
                "decides by: { rule: NS-C-01, way: majority of those voting, casting vote: { by: a second vote, when: { fact: harmed } } }\n    business: { grave: { name: Grave harm } }")
            .and(
                "who: case-panel",
                "who: case-panel\n        business: grave\n        business when: { fact: harmed }");
    assertThat(sound.errors()).isEmpty();
    for (String key : List.of("vote, when: ", "business when: ")) {
      assertThat(sound.and(key + "{ fact: harmed }", key + NEVER).onlyErrorKind())
          .isEqualTo(Kind.NEVER_HOLDS);
    }
    assertSays(sound.without("business: grave"), "Add “business”.");
  }

  @Test
  void if_a_quorum_counts_agencies_that_have_no_seats() {
    String quorum = "each of: [local-authority, police]";
    assertSays(
        SmallFramework.with(quorum, "at least: 3\n      of: different agencies"),
        "it needs 3 different agencies");
    assertSays(
        SmallFramework.with(quorum, "at least: 1\n      of: expert")
            .and("tags: {", "tags: { expert: the experts,")
            .and("agency: force", "agency: force, is: expert"),
        "“of seats: expert”");
  }

  @Test
  void if_no_case_that_reaches_a_step_meets_its_condition() {
    SmallFramework unharmed =
        SmallFramework.with("begin: {", "begin: { when: { fact: harmed, is: no },");
    String never = "begin.when: “Review begun” can never start";
    assertThat(unharmed.errors()).isEmpty();
    assertSays(unharmed.and("concept:", "for: { fact: harmed }\n    concept:"), never);
    assertSays(unharmed.and("A review", "{ name: A review, when: { fact: harmed } }"), never);
  }

  private static void assertConflict(SmallFramework small, String at) {
    assertThat(small.onlyErrorAt(at).kind()).isEqualTo(Kind.NOT_TOGETHER);
  }

  private static void assertSays(SmallFramework small, String words) {
    assertThat(small.errors())
        .map(FrameworkError::describe)
        .anyMatch(error -> error.contains(words));
  }
}
