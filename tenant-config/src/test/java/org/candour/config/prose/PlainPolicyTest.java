package org.candour.config.prose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.BundledFrameworks;
import org.candour.config.FrameworkReader;
import org.candour.domain.framework.Framework;
import org.candour.domain.rule.Rule;
import org.candour.domain.tenancy.PartnershipId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("A policy in plain English")
class PlainPolicyTest {
  /** Without a name, JUnit would print the whole framework for each test. */
  static Stream<Named<Framework>> frameworks() throws IOException {
    try (var in = PlainPolicyTest.class.getResourceAsStream("/every-key.yaml")) {
      Framework every = new FrameworkReader().read(in.readAllBytes()).framework().orElseThrow();
      return Stream.concat(BundledFrameworks.all().values().stream(), Stream.of(every))
          .map(framework -> Named.of(framework.name(), framework));
    }
  }

  private static PlainPolicy of(String partnership) {
    return PlainPolicy.of(BundledFrameworks.framework(new PartnershipId(partnership)));
  }

  /** Returns every statement of a chapter with its topic, one per line. */
  private static List<String> statements(String partnership, String chapter) {
    return chapters(of(partnership).chapters().stream())
        .filter(c -> c.id().equals(chapter))
        .flatMap(c -> c.clauses().stream())
        .flatMap(PlainPolicyTest::lines)
        .toList();
  }

  private static Stream<String> lines(PolicyClause clause) {
    return clause.statements().stream()
        .map(
            s ->
                clause.rule().id()
                    + ". "
                    + s.topic()
                    + ". "
                    + s.lines().collect(Collectors.joining(" / ")));
  }

  @ParameterizedTest
  @MethodSource("frameworks")
  void never_names_the_agency_of_a_post_twice(Framework framework) {
    Set<String> twice =
        framework.bodies().values().stream()
            .flatMap(c -> c.body().seats().stream())
            .flatMap(
                s ->
                    s.posts().stream()
                        .flatMap(post -> s.agency().stream().map(a -> both(framework, post, a))))
            .collect(Collectors.toSet());
    String all =
        chapters(PlainPolicy.of(framework).chapters().stream())
            .flatMap(c -> c.clauses().stream())
            .flatMap(PlainPolicyTest::lines)
            .collect(Collectors.joining("\n"));
    assertEquals(List.of(), twice.stream().filter(t -> !t.isEmpty() && all.contains(t)).toList());
  }

  private static String both(Framework framework, String post, String agency) {
    String name = framework.register().postName(post);
    String agencyName = framework.register().agencyName(agency);
    return org.candour.domain.body.Register.mentionsAgency(name, agencyName)
        ? name + " (" + agencyName + ")"
        : "";
  }

  private static Stream<PolicyChapter> chapters(Stream<PolicyChapter> chapters) {
    return chapters.flatMap(c -> Stream.concat(Stream.of(c), chapters(c.chapters().stream())));
  }

  @Nested
  class Of_any_framework {
    @ParameterizedTest
    @MethodSource("org.candour.config.prose.PlainPolicyTest#frameworks")
    void names_every_rule_that_it_states(Framework framework) throws IOException {
      PlainPolicy policy = PlainPolicy.of(framework);
      Path page = Path.of("target", "policy-" + framework.partnership().value() + ".md");
      Files.writeString(page, PolicyMarkdownRenderer.of(policy));
      assertEquals(
          new TreeSet<>(framework.rules().keySet()),
          policy.rules().stream()
              .map(rule -> rule.id().value())
              .collect(Collectors.toCollection(TreeSet::new)));
    }

    @ParameterizedTest
    @MethodSource("org.candour.config.prose.PlainPolicyTest#frameworks")
    void states_nothing_without_a_rule_of_the_framework(Framework framework) {
      Set<Rule> rules = Set.copyOf(framework.rules().values());
      PlainPolicy.of(framework)
          .clauses()
          .forEach(
              clause -> {
                assertTrue(rules.contains(clause.rule()), clause.toString());
                assertFalse(clause.statements().isEmpty(), clause.toString());
                assertFalse(clause.rule().cites().displayText().isBlank(), clause.toString());
              });
    }

    @ParameterizedTest
    @MethodSource("org.candour.config.prose.PlainPolicyTest#frameworks")
    void leaves_no_line_empty_and_no_id_raw(Framework framework) {
      PlainPolicy.of(framework)
          .clauses()
          .flatMap(clause -> clause.statements().stream())
          .flatMap(PolicyStatement::lines)
          .forEach(
              line -> {
                assertFalse(line.isBlank());
                assertFalse(line.contains("  "), line);
                assertFalse(line.contains(": :") || line.contains(".."), line);
              });
    }

    @ParameterizedTest
    @MethodSource("org.candour.config.prose.PlainPolicyTest#frameworks")
    void gives_every_chapter_an_id_of_its_own(Framework framework) {
      List<String> ids =
          chapters(PlainPolicy.of(framework).chapters().stream()).map(PolicyChapter::id).toList();
      assertEquals(ids.size(), Set.copyOf(ids).size(), ids.toString());
    }

    @ParameterizedTest
    @MethodSource("org.candour.config.prose.PlainPolicyTest#frameworks")
    void says_every_body_seat_step_option_and_question_by_its_name(Framework framework) {
      String page =
          PlainPolicy.of(framework)
              .clauses()
              .flatMap(clause -> clause.statements().stream())
              .flatMap(PolicyStatement::lines)
              .collect(Collectors.joining("\n"));
      framework.bodies().values().stream()
          .flatMap(constitution -> constitution.body().seats().stream())
          .forEach(seat -> assertTrue(page.contains(seat.name()), seat.name()));
      framework.reviews().values().stream()
          .flatMap(type -> type.steps().stream())
          .flatMap(step -> step.questions().stream())
          .forEach(
              question ->
                  assertTrue(page.contains(question.field().label()), question.field().label()));
    }
  }

  private static void assertStates(String partnership, String chapter, String line) {
    List<String> all = statements(partnership, chapter);
    assertTrue(all.contains(line), () -> line + "\n\n" + String.join("\n", all));
  }

  @Nested
  class Reads_as_policy {
    @Test
    void of_who_sits_and_who_has_no_vote() {
      assertStates(
          "kent",
          "body-rapid-review-group",
          "KE-A-01. Membership. It has 4 membership positions. Unless stated otherwise, each position is"
              + " held by one person, has no deputy, counts towards the quorum and has a"
              + " vote: / Local authority: the Director of Integrated Children's Services"
              + " (social work lead) (Kent County Council) / Police: the Detective"
              + " Superintendent, Protecting Vulnerable People or the Detective Chief"
              + " Inspector, Protecting Vulnerable People (Kent Police) / Health: the"
              + " Designated Doctor or the Designated Nurse (NHS Kent and Medway Integrated"
              + " Care Board) / Partnership Team Manager: the Partnership Team Manager; does"
              + " not count towards the quorum; has no vote");
    }

    @Test
    void of_a_chair_that_depends_on_the_case() {
      assertStates(
          "stockport",
          "body-learning-and-improvement-panel",
          "ST-B-01. Chair. The chair depends on the case. The first of these that"
              + " applies is used: / The Service Director, Children's Safeguarding and"
              + " Prevention chairs when this applies: The criteria for a Serious Case Review"
              + " are likely to be met / Otherwise the Head of Safeguarding chairs.");
    }

    @Test
    void of_an_unset_matter_which_is_stated_and_not_defaulted() {
      assertStates(
          "stockport",
          "body-learning-and-improvement-panel",
          "ST-A-01. Quorum. Quorum is not set in the policy.");
      assertStates(
          "stockport",
          "review-case-referral-panel-decision",
          "ST-I-01. Disagreements. An escalation route is not set in the policy.");
    }

    @Test
    void of_a_limit_that_cannot_be_extended() {
      assertStates(
          "mk-together",
          "review-child-rapid-review-recommendation",
          "MK-H-06. Deadline. It is due no later than 15 working days after the referral was"
              + " received (counting days on which the office is closed).");
      assertStates(
          "mk-together",
          "review-child-rapid-review-recommendation",
          "MK-H-06. Deadline. This deadline cannot be extended.");
    }

    @Test
    void of_a_limit_that_the_decider_may_extend() {
      assertStates(
          "mk-together",
          "review-adult-rapid-review-recommendation",
          "MK-H-09. Deadline. The Local Case Review Panel may extend it, giving a new"
              + " date and a reason.");
    }

    @Test
    void of_a_day_that_counts_the_day_of_receipt() {
      assertStates(
          "kent",
          "review-rapid-review-agency-summaries",
          "KE-H-03. Deadline. It is due no later than working day 10, where day 1 is: the"
              + " notification was received.");
    }

    @Test
    void of_options_that_some_cases_do_not_have() {
      assertStates(
          "mk-together",
          "review-adult-rapid-review-recommendation",
          "MK-E-06. Outcomes. This option is available: “No further action” (counts as:"
              + " no further action), only where none of these apply: / all of these (The"
              + " person died; The person was known to be sleeping rough; Where it happened:"
              + " “In Milton Keynes”)");
    }

    @Test
    void of_what_a_scrutineer_answers_and_what_silence_means() {
      assertStates(
          "mk-together",
          "review-child-rapid-review-scrutineer",
          "MK-I-07. Outcomes. The possible responses are: / “Agrees”: the decision"
              + " stands and the review continues / “Challenges”: the decision stands and the"
              + " review continues; the decision can be made again until a later step is completed");
      assertStates(
          "mk-together",
          "review-child-rapid-review-scrutineer",
          "MK-I-07. No response. The review waits for a response, with no time limit.");
    }

    @Test
    void of_an_answer_that_comes_after_its_decision() {
      assertStates(
          "mk-together",
          "review-child-rapid-review-scrutineer",
          "MK-I-07. Order. This can start once that decision is made. If the decision"
              + " is withdrawn, it is no longer needed.");
    }

    @Test
    void of_a_test_with_ages_and_nested_sub_conditions() {
      assertStates(
          "mk-together",
          "review-child-rapid-review-tests",
          "MK-E-04. Death of a looked-after child or a young care leaver. This should"
              + " be considered. It is met when all of these apply: / The person died / any"
              + " of these (The child was looked after; all of these (The person was a care"
              + " leaver; The person was under 25 (under 25 on “Date of death”, by “Date of"
              + " birth”)))");
    }

    @Test
    void of_additional_rules() {
      PolicyChapter summaries =
          chapters(of("kent").chapters().stream())
              .filter(c -> c.id().equals("review-rapid-review-agency-summaries"))
              .findFirst()
              .orElseThrow();
      assertEquals(
          List.of("KE-L-01"),
          summaries.clauses().get(0).additionalRules().stream().map(r -> r.id().value()).toList());
    }
  }

  @Test
  void lists_the_interpretations_that_the_partnership_has_to_confirm() {
    List<String> readings = of("kent").rulesToConfirm().stream().map(r -> r.id().value()).toList();
    assertTrue(readings.containsAll(List.of("KE-A-01", "KE-B-01", "KE-H-01")), readings.toString());
    assertFalse(readings.contains("KE-A-02"));
  }

  @Test
  void as_markdown_escapes_all_framework_text() {
    assertTrue(PolicyMarkdownRenderer.of(of("kent")).startsWith("# The policy of Kent"));
    String stray =
        PolicyMarkdownRenderer.of(
            new PlainPolicy(
                "A *b* [c](d) <e>",
                1,
                List.of(),
                List.of(PolicyChapter.of("x", "f # g | h", "", List.of()))));
    assertEquals(
        """
        # The policy of A \\*b\\* \\[c\\](d) \\<e\\> in plain English

        ## f \\# g \\| h

        """,
        stray);
  }

  @Test
  void keeps_the_additional_rules_of_the_last_section_with_it() {
    PolicyChapter learning =
        chapters(of("kent").chapters().stream())
            .filter(chapter -> chapter.id().equals("learning"))
            .findFirst()
            .orElseThrow();
    assertThat(learning.clauses().get(0).additionalRules())
        .extracting(rule -> rule.id().value())
        .contains("KE-O-05");
  }
}
