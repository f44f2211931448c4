package org.candour.web.common.form;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.GroupSubfield;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("A form with a repeating group")
class RepeatingGroupRowsTest {
  private static final Field NAME =
      new Field("name", "Name", Optional.empty(), FieldKind.TEXT, List.of(), true);
  private static final Field BORN =
      new Field("born", "Date of birth", Optional.empty(), FieldKind.DAY, List.of(), true);
  private static final Field HOUSEHOLD =
      new Field(
          "household",
          "Who lives there?",
          Optional.empty(),
          FieldKind.GROUP,
          List.of(),
          true,
          Optional.of("Nobody"),
          false,
          List.of(new GroupSubfield(NAME, true), new GroupSubfield(BORN, false)),
          false);

  private static FormData formData(String... pairs) {
    MultivaluedMap<String, String> form = new MultivaluedHashMap<>();
    for (int i = 0; i < pairs.length; i += 2) {
      form.putSingle("answer-household" + pairs[i], pairs[i + 1]);
    }
    return new FormData(form);
  }

  private static ParsedField read(FormData formData) {
    return ParsedField.of("answer-household", HOUSEHOLD, formData);
  }

  private static Question question(FormData formData) {
    return Question.of("answer-household", HOUSEHOLD, Optional.empty(), false, formData, List.of());
  }

  @Nested
  class Is_read {
    @Test
    void entry_by_entry_skipping_empty_ones() {
      ParsedField read = read(formData("-1-name", "Ann", "-2-name", " ", "-4-name-unknown", "yes"));
      assertEquals(
          Optional.of(
              new Value.Rows(
                  List.of(
                      Map.of("name", new Value.Text("Ann")),
                      Map.of("name", new Value.NotKnown())))),
          read.value());
    }

    @Test
    void as_unanswered_when_empty_and_as_none_when_that_is_selected() {
      assertEquals(ParsedField.empty(), read(formData()));
      assertEquals(Optional.of(new Value.Nil()), read(formData("-none", "yes")).value());
    }

    @Test
    void as_invalid_when_none_is_selected_alongside_an_entry() {
      assertEquals(
          Optional.of(
              "“Who lives there?” is answered, and “Nobody” is also selected. Remove one of them"),
          read(formData("-none", "yes", "-1-name", "Ann")).error());
    }

    @Test
    void as_invalid_when_it_has_a_malformed_date() {
      ParsedField read =
          read(formData("-1-name", "Ann", "-1-born-day", "31", "-1-born-month", "2"));
      assertTrue(read.error().orElse("").startsWith("“Date of birth”"), read::toString);
    }

    @Test
    void again_as_it_was_filled_in() {
      Value value =
          new Value.Rows(
              List.of(
                  Map.of("name", new Value.Text("Ann"), "born", new Value.NotKnown()),
                  Map.of("name", new Value.Text("Bob"))));
      for (Value otherValue : List.of(value, new Value.Nil())) {
        FormData filled =
            FormPrefill.with("answer-", List.of(HOUSEHOLD), Map.of("household", otherValue));
        assertEquals(Optional.of(otherValue), read(filled).value());
      }
    }
  }

  @Nested
  class Is_shown {
    @Test
    void with_the_entries_that_are_filled_and_room_for_more() {
      Question empty = question(formData());
      assertEquals(2, empty.entries().stream().filter(Question.Entry::shown).count());
      assertEquals(Field.DEFAULT_MAX_ROWS - 2, empty.more().size());
      Question third = question(formData("-3-name", "Ann"));
      assertEquals(3, third.entries().stream().filter(Question.Entry::shown).count());
      assertEquals("Ann", third.entries().get(2).questions().get(0).value());
    }

    @Test
    void with_a_none_option_and_optional_fields_marked() {
      Question question = question(formData("-none", "yes"));
      assertEquals("Nobody", question.none());
      assertTrue(question.saidNone());
      assertEquals(
          List.of(true, false),
          question.entries().get(0).questions().stream().map(Question::required).toList());
    }
  }
}
