package org.candour.web.common.form;

import static org.junit.jupiter.api.Assertions.assertEquals;

import jakarta.ws.rs.core.MultivaluedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("An answer on a page")
class ParsedFieldTest {
  private static final List<Option> OPTIONS = List.of(new Option("home", "At home"));

  private static ParsedField read(FieldKind kind, String text) {
    Field field = new Field("it", "How many?", Optional.empty(), kind, OPTIONS, false);
    return ParsedField.of("it", field, new FormData(new MultivaluedHashMap<>(Map.of("it", text))));
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 7, 1_234_567_890, Long.MAX_VALUE, -3})
  void is_any_number_that_the_rest_api_accepts(long number) {
    assertEquals(
        ParsedField.of(new Value.Whole(number)), read(FieldKind.NUMBER, Long.toString(number)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"many", "1.5", "1,00", "85%", "+1", "9223372036854775808", "not-known"})
  void rejects_any_other_number(String text) {
    assertEquals(
        ParsedField.error("“How many?” must be a whole number"), read(FieldKind.NUMBER, text));
  }

  @Test
  void is_yes_no_or_not_known() {
    assertEquals(ParsedField.of(new Value.YesNo(true)), read(FieldKind.YES_NO, "yes"));
    assertEquals(ParsedField.of(new Value.YesNo(false)), read(FieldKind.YES_NO, "no"));
    assertEquals(ParsedField.of(new Value.NotKnown()), read(FieldKind.YES_NO, "not-known"));
    assertEquals(
        ParsedField.error("“How many?” must be yes, no or not known"),
        read(FieldKind.YES_NO, "true"));
  }

  @Test
  void is_an_option_or_not_known() {
    assertEquals(ParsedField.of(new Value.Choice("home")), read(FieldKind.CHOICE, "home"));
    assertEquals(ParsedField.of(new Value.NotKnown()), read(FieldKind.CHOICE, "not-known"));
  }

  @Test
  void is_absent_when_the_field_is_blank() {
    for (FieldKind kind : FieldKind.values()) {
      assertEquals(ParsedField.empty(), read(kind, " "), kind::toString);
    }
  }

  private static ParsedField read(FieldKind kind, Map<String, String> sent) {
    Field field = new Field("it", "Born", Optional.empty(), kind, List.of(), false);
    return ParsedField.of("it", field, new FormData(new MultivaluedHashMap<>(sent)));
  }

  @Test
  void may_be_a_partial_date() {
    assertEquals(
        ParsedField.of(new Value.Partly(2019, Optional.empty())),
        read(FieldKind.DAY, Map.of("it-year", "2019")));
    assertEquals(
        ParsedField.of(new Value.Partly(2019, Optional.of(3))),
        read(FieldKind.DAY, Map.of("it-month", "March", "it-year", "2019")));
  }

  @Test
  void is_no_date_without_a_year_or_with_a_gap_in_it() {
    String gap = "“Born” must have a year, and a month if it has a day";
    assertEquals(
        ParsedField.error(gap), read(FieldKind.DAY, Map.of("it-day", "4", "it-month", "3")));
    assertEquals(
        ParsedField.error(gap), read(FieldKind.DAY, Map.of("it-day", "4", "it-year", "2019")));
    assertEquals(
        ParsedField.error("“Born” must have a year with 4 numbers, such as 2019"),
        read(FieldKind.DAY, Map.of("it-year", "19")));
    assertEquals(
        ParsedField.error("“Born” must be a real date"),
        read(FieldKind.DAY, Map.of("it-month", "13", "it-year", "2019")));
    assertEquals(
        ParsedField.error("“Born” must have a day, a month and a year"),
        read(FieldKind.MOMENT, Map.of("it-year", "2019")));
  }

  @Test
  void is_asked_for_again_if_both_given_and_marked_unknown() {
    String which = "“Born” is answered, and “Not known” is also selected. Remove one of them";
    assertEquals(
        ParsedField.error(which), read(FieldKind.TEXT, Map.of("it", "Zoe", "it-unknown", "yes")));
    assertEquals(
        ParsedField.error(which), read(FieldKind.DAY, Map.of("it-day", "4", "it-unknown", "yes")));
    assertEquals(
        ParsedField.of(new Value.NotKnown()), read(FieldKind.TEXT, Map.of("it-unknown", "yes")));
  }
}
