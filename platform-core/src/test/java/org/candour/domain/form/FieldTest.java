package org.candour.domain.form;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.OnDate;
import org.candour.engine.RecordCopy;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("An answer to a question of a form")
class FieldTest {

  private static final Field NAME = plain("name", "Name", FieldKind.TEXT);
  private static final Field BORN = plain("born", "Date of birth", FieldKind.DAY);
  private static final Field KIN =
      new Field(
          "kin",
          "Relationship",
          Optional.empty(),
          FieldKind.CHOICE,
          List.of(new Option("mother", "Mother"), new Option("other", "Other")),
          false);
  private static final Field HOUSEHOLD =
      new Field(
          "household",
          "Who lives there?",
          Optional.empty(),
          FieldKind.GROUP,
          List.of(),
          false,
          Optional.of("Nobody"),
          false,
          List.of(
              new GroupSubfield(NAME, true),
              new GroupSubfield(BORN, true),
              new GroupSubfield(KIN, false)),
          false);
  private static final Map<String, Value> ANN =
      Map.of(
          "name", new Value.Text("Ann"),
          "born", new Value.Moment(new OnDate(LocalDate.of(1990, 1, 2))),
          "kin", new Value.Choice("mother"));

  private static Field plain(String id, String label, FieldKind kind) {
    return new Field(id, label, Optional.empty(), kind, List.of(), false);
  }

  private static Field open(Optional<String> none) {
    return new Field(
        "impact",
        "What was it like for the child?",
        Optional.empty(),
        FieldKind.NARRATIVE,
        List.of(),
        true,
        none,
        true,
        List.of(),
        false);
  }

  private static Value rows(Map<String, Value> row) {
    return new Value.Rows(List.of(row));
  }

  private static Value rows(Map<String, Value> row, Map<String, Value> other) {
    return new Value.Rows(List.of(row, other));
  }

  private static String describe(Field field, Value value) {
    return field.validate(value).map(Reason::message).orElse("");
  }

  @Test
  void accepts_a_partial_date_but_not_with_a_time() {
    Value year = new Value.Partly(2019, Optional.empty());
    assertEquals("", describe(BORN, year));
    assertTrue(plain("at", "When", FieldKind.MOMENT).validate(year).isPresent());
    assertEquals("2019", BORN.displayText(year));
    assertEquals("March 2019", BORN.displayText(new Value.Partly(2019, Optional.of(3))));
  }

  @Test
  void rejects_a_future_month() {
    Instant now = Instant.parse("2026-03-20T10:00:00Z");
    assertTrue(BORN.validateNotInFuture(new Value.Partly(2026, Optional.of(3)), now).isEmpty());
    assertEquals(
        "“Date of birth” must not be in the future. You entered April 2026.",
        BORN.validateNotInFuture(new Value.Partly(2026, Optional.of(4)), now)
            .orElseThrow()
            .message());
  }

  @Nested
  class Of_several_entries {
    @Test
    void is_accepted_with_all_required_parts_and_without_optional_ones() {
      Map<String, Value> bob = Map.of("name", new Value.Text("Bob"), "born", new Value.NotKnown());
      assertEquals("", describe(HOUSEHOLD, rows(ANN, bob)));
    }

    @Test
    void names_the_entry_with_a_missing_or_invalid_part() {
      Map<String, Value> bob = Map.of("name", new Value.Text("Bob"));
      assertEquals(
          "“Who lives there?”, entry 2: “Date of birth” has no answer.",
          describe(HOUSEHOLD, rows(ANN, bob)));
      Map<String, Value> odd =
          Map.of(
              "name", new Value.Text("Bob"),
              "born", new Value.NotKnown(),
              "kin", new Value.Choice("cousin"));
      assertEquals(
          "“Who lives there?”, entry 1: “Relationship” must be one of: Mother, Other",
          describe(HOUSEHOLD, rows(odd)));
    }

    @Test
    void is_refused_with_an_unknown_part_with_too_many_entries_or_as_text() {
      assertEquals(
          "“Who lives there?”, entry 1: “shoe” is not a question on this form.",
          describe(HOUSEHOLD, rows(Map.of("shoe", new Value.Text("42")))));
      assertEquals(
          "“Who lives there?” can have no more than 20 entries.",
          describe(HOUSEHOLD, new Value.Rows(Collections.nCopies(21, ANN))));
      assertEquals(
          "“Who lives there?” must be a list of entries",
          describe(HOUSEHOLD, new Value.Text("Ann and Bob")));
    }

    @Test
    void is_formatted_entry_by_entry_with_the_labels_of_the_form() {
      assertEquals(
          "1. Name: Ann; Date of birth: 2 January 1990; Relationship: Mother. 2. Name: Not known.",
          HOUSEHOLD.displayText(rows(ANN, Map.of("name", new Value.NotKnown()))));
    }

    @Test
    void is_personal_as_soon_as_one_part_is() {
      assertTrue(HOUSEHOLD.personal());
      Field dates =
          RecordCopy.with(
              HOUSEHOLD,
              Map.of("personal", false, "parts", List.of(new GroupSubfield(BORN, true))));
      assertFalse(dates.personal());
    }
  }

  @Nested
  class An_explicit_none {
    @Test
    void is_accepted_where_the_form_allows_it_and_shown_with_its_label() {
      assertEquals("", describe(HOUSEHOLD, new Value.Nil()));
      assertEquals("Nobody", HOUSEHOLD.displayText(new Value.Nil()));
    }

    @Test
    void is_no_answer_elsewhere() {
      assertEquals("“Name” cannot be answered with “none”.", describe(NAME, new Value.Nil()));
    }
  }

  @Nested
  class To_an_open_question {
    @Test
    void is_refused_as_a_bare_yes_or_no_however_it_is_written() {
      for (String bare : List.of("yes", "No", " YES. ", "n", "Yes!", "no...")) {
        assertEquals(
            "“What was it like for the child?” needs more than a yes or no.",
            describe(open(Optional.empty()), new Value.Text(bare)),
            bare);
      }
    }

    @Test
    void may_begin_with_yes_or_no_be_not_known_or_none() {
      assertEquals("", describe(open(Optional.empty()), new Value.Text("No, she was alone.")));
      assertEquals("", describe(open(Optional.empty()), new Value.NotKnown()));
      assertEquals("", describe(open(Optional.of("No information")), new Value.Nil()));
    }
  }
}
