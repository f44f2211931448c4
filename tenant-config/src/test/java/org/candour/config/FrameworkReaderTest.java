package org.candour.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.framework.Framework;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("A framework is read, or every validation error is reported with its location")
class FrameworkReaderTest {
  @Test
  void reads_a_valid_framework() {
    FrameworkReadResult reading = new SmallFramework(SmallFramework.SOUND).read();
    assertEquals(List.of(), reading.frameworkErrors());
    Framework framework = reading.framework().orElseThrow();
    assertEquals("northshire", framework.partnership().value());
    assertEquals(3, framework.rules().size());
    assertEquals(4, framework.reviews().get("appraisal").steps().size());
  }

  @Test
  void reads_a_rule_named_by_its_id_as_it_is_stated_elsewhere() {
    Framework framework = new SmallFramework(SmallFramework.SOUND).read().framework().orElseThrow();
    assertEquals(
        "Cases are appraised.",
        framework.reviews().get("appraisal").step("notify").orElseThrow().rule().text());
  }

  @Test
  void reports_all_errors_at_once_in_document_order() {
    SmallFramework spoilt =
        new SmallFramework(
            SmallFramework.SOUND
                .replace("version: 4", "version: four")
                .replace("takes: date,", "takes: dates,")
                .replace("who: manager", "who: nobody-here"));
    assertEquals(
        List.of(Kind.BAD_VALUE, Kind.NOT_ONE_OF, Kind.DANGLING),
        spoilt.errors().stream().map(FrameworkError::kind).toList());
    assertTrue(spoilt.read().framework().isEmpty());
  }

  @Nested
  @DisplayName("A key")
  class AKey {
    @Test
    void that_is_unknown_suggests_the_nearest_known_key() {
      FrameworkError error = SmallFramework.with("rungs:", "rung:").errors().get(0);
      assertEquals(Kind.UNKNOWN_KEY, error.kind());
      assertEquals(List.of("rung", "rungs"), error.arguments());
      assertEquals("ladders.up.rung", error.location().path());
      assertEquals("Did you mean “rungs”?", error.suggestedFix());
    }

    @Test
    void that_is_missing_is_reported_at_its_parent() {
      FrameworkError error =
          SmallFramework.with("    cites: Handbook\n", "").onlyErrorAt("appraisal:");
      assertEquals(Kind.MISSING, error.kind());
      assertEquals(List.of("cites"), error.arguments());
    }

    @Test
    void that_is_duplicated_names_the_first_line() {
      FrameworkError error =
          SmallFramework.with("version: 4\n", "version: 4\nversion: 5\n").onlyErrorAt("version: 5");
      assertEquals(Kind.KEY_TWICE, error.kind());
      assertEquals(List.of("version", "3"), error.arguments());
    }
  }

  @Nested
  @DisplayName("A value")
  class AValue {
    @Test
    void of_the_wrong_shape_says_what_was_expected() {
      FrameworkError error =
          SmallFramework.with("name: Northshire\n", "name: [North, shire]\n")
              .onlyErrorAt("name: [North");
      assertEquals(List.of("a list", "text"), error.arguments());
    }

    @Test
    void that_is_not_a_date_is_reported_with_an_example() {
      FrameworkError error =
          SmallFramework.with("2026-04-01", "1 April 2026").onlyErrorAt("1 April 2026");
      assertEquals("Enter “2026-04-01”.", error.suggestedFix());
    }

    @Test
    void that_is_an_impossible_date_is_reported_as_such() {
      FrameworkError error =
          SmallFramework.with("2026-04-01", "2026-02-30").onlyErrorAt("2026-02-30");
      assertEquals(Kind.NO_SUCH_DAY, error.kind());
    }

    @Test
    void that_is_not_a_duration_is_reported_with_an_example() {
      FrameworkError error =
          SmallFramework.with("within: 5 working days", "within: five days")
              .onlyErrorAt("five days");
      assertEquals(Kind.BAD_VALUE, error.kind());
    }

    @Test
    void of_a_closed_set_lists_the_set_and_the_nearest() {
      FrameworkError error =
          SmallFramework.with("strength: must meet", "strength: must met").onlyErrorAt("must met");
      assertEquals(Kind.NOT_ONE_OF, error.kind());
      assertEquals("Did you mean “must meet”?", error.suggestedFix());
    }

    @Test
    void that_reads_as_a_boolean_in_older_yaml_is_plain_text() {
      SmallFramework norway =
          SmallFramework.with(
              "one of: { here: Here, away: Away }", "one of: { here: Here, no: No }");
      assertEquals(List.of(), norway.errors());
    }
  }

  @Nested
  @DisplayName("A dangling reference is found:")
  class Dangling {
    @Test
    void to_a_post() {
      dangling("held by: director", "held by: directer", "directer", "director");
    }

    @Test
    void to_an_agency() {
      dangling("agency: force", "agency: forse", "forse", "force");
    }

    @Test
    void to_a_body() {
      dangling("who: case-panel", "who: case-pannel", "case-pannel", "case-panel");
    }

    @Test
    void to_a_fact() {
      dangling("{ fact: harmed }", "{ fact: harmd }", "harmd", "harmed");
    }

    @Test
    void to_a_step() {
      dangling("after: [notify]", "after: [notfy]", "notfy", "notify");
    }

    @Test
    void to_an_outcome_of_a_step() {
      dangling("{ meet: review }", "{ meet: reviewed }", "reviewed", "review");
    }

    @Test
    void to_an_escalation_path() {
      dangling("if they disagree: up", "if they disagree: ups", "ups", "up");
    }

    @Test
    void to_a_tag() {
      dangling("is: police }", "is: polise }", "polise", "police");
    }

    @Test
    void to_a_document() {
      dangling("cites: Handbook\n", "cites: Hanbook\n", "Hanbook", "Handbook");
    }

    @Test
    void to_a_rule() {
      dangling(
          "of: meet }",
          "of: meet, asks: { why: { name: Why, takes: text, rule: NS-Z-01 } } }",
          "NS-Z-01",
          "");
    }

    @Test
    void to_what_a_limit_counts_from() {
      dangling("of: aware\n", "of: awar\n", "awar\n", "aware");
    }

    private static void dangling(String original, String broken, String where, String nearest) {
      FrameworkError error = SmallFramework.with(original, broken).onlyErrorAt(where);
      assertEquals(Kind.DANGLING, error.kind());
      assertEquals(where.strip(), error.arguments().get(1));
      if (!nearest.isEmpty()) {
        assertEquals("Did you mean “" + nearest + "”?", error.suggestedFix());
      }
    }
  }

  @Nested
  @DisplayName("A rule")
  class ARule {
    @Test
    void stated_twice_with_the_same_text_is_one_rule() {
      assertEquals(
          List.of(),
          SmallFramework.with(
                  "rungs: [",
                  "says: Two seats., cites: \"Handbook, Panel\", level: refuse, rungs: [")
              .errors());
    }

    @Test
    void stated_twice_with_different_text_is_an_error() {
      FrameworkError error =
          SmallFramework.with(
                  "rungs: [",
                  "says: Three seats., cites: \"Handbook, Panel\", level: refuse, rungs: [")
              .errors()
              .get(0);
      assertEquals(Kind.RULE_TWICE, error.kind());
      assertEquals("ladders.up.rule", error.location().path());
    }

    @Test
    void that_cannot_be_overridden_may_not_name_who_overrides_it() {
      FrameworkError error =
          SmallFramework.with(
                  "rungs: [",
                  "says: Two seats., cites: \"Handbook, Panel\", level: refuse, set aside by:"
                      + " [manager], rungs: [")
              .errors()
              .stream()
              .filter(d -> d.kind() == Kind.SETS_NOTHING_ASIDE)
              .findFirst()
              .orElseThrow();
      assertEquals("ladders.up.set aside by[0]", error.location().path());
    }
  }

  @Test
  void a_test_without_sub_conditions_is_an_error() {
    FrameworkError error =
        SmallFramework.with("any of: [{ fact: harmed }, { fact: place, is: here }]", "any of: []")
            .onlyErrorAt("harm:");
    assertEquals(Kind.NO_PARTS, error.kind());
  }

  @Test
  void a_body_that_omits_its_quorum_is_an_error() {
    String quorum =
        SmallFramework.SOUND.substring(
            SmallFramework.SOUND.indexOf("    quorum:"),
            SmallFramework.SOUND.indexOf("    decides by"));
    FrameworkError error = SmallFramework.with(quorum, "").onlyErrorAt("case-panel:");
    assertEquals(Kind.QUORUM_NOT_SAID, error.kind());
  }

  @Test
  void a_body_whose_quorum_is_explicitly_not_set_is_valid() {
    String quorum =
        SmallFramework.SOUND.substring(
            SmallFramework.SOUND.indexOf("    quorum:"),
            SmallFramework.SOUND.indexOf("    decides by"));
    SmallFramework silent =
        SmallFramework.with(
            quorum,
            """
                quorum: not set
                recommended quorum: { each of: [police], online: counts, adopted: no }
            """);
    assertEquals(List.of(), silent.errors());
  }

  @Test
  void one_id_for_a_post_and_a_tag_is_an_error() {
    FrameworkError error =
        SmallFramework.with("  manager: {", "  police: { name: Constable }\n  manager: {")
            .onlyErrorAt("police: { name: Constable");
    assertEquals(Kind.NAME_TWICE, error.kind());
  }

  @Test
  void an_inline_question_with_the_id_of_a_fact_is_an_error() {
    FrameworkError error =
        SmallFramework.with(
                "facts: [harmed, aware, place] }",
                "facts: [aware, place], asks: { harmed: { name: Harmed, takes: yes or no } } }")
            .onlyErrorAt("harmed: { name: Harmed");
    assertEquals(Kind.NAME_TWICE, error.kind());
  }

  @Test
  void a_post_of_one_agency_cannot_be_one_of_every_agency() {
    FrameworkError error =
        SmallFramework.with(
                "agency: council }\noutside", "agency: council, in every agency: yes }\noutside")
            .onlyErrorAt("director: {");
    assertEquals(Kind.NOT_TOGETHER, error.kind());
  }

  @Test
  void an_answer_that_its_fact_does_not_have_is_an_error() {
    FrameworkError error =
        SmallFramework.with("{ fact: place, is: here }", "{ fact: place, is: hear }")
            .onlyErrorAt("hear }");
    assertEquals(Kind.NOT_AN_ANSWER, error.kind());
    assertTrue(error.suggestedFix().contains("here"), error.suggestedFix());
  }

  @Test
  void a_fact_with_answers_of_its_own_has_to_say_which_is_meant() {
    FrameworkError error =
        SmallFramework.with("{ fact: place, is: here }", "{ fact: place }")
            .onlyErrorAt("{ fact: place }");
    assertEquals(Kind.ANSWER_NOT_SAID, error.kind());
  }

  /** An error kind that no test triggers could be wrong or unreachable without anyone noticing. */
  @Test
  void every_error_kind_is_triggered_by_a_test() throws IOException {
    Pattern constant = Pattern.compile("\\b[A-Z][A-Z_]+\\b");
    Set<String> named = new HashSet<>();
    try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
      for (Path file : files.filter(f -> f.toString().endsWith(".java")).toList()) {
        constant.matcher(Files.readString(file)).results().forEach(word -> named.add(word.group()));
      }
    }
    assertEquals(
        List.of(), Stream.of(Kind.values()).filter(k -> !named.contains(k.name())).toList());
  }

  @Test
  void every_error_kind_has_a_message() {
    for (Kind kind : Kind.values()) {
      FrameworkError error =
          new FrameworkError(
              new org.candour.config.error.SourceLocation("a.b", 3, 5), kind, List.of());
      assertTrue(error.describe().startsWith("line 3, column 5: a.b: "), error.describe());
      assertTrue(
          error.suggestedFix().endsWith(".") || error.suggestedFix().endsWith("?"),
          error.suggestedFix());
    }
  }
}
