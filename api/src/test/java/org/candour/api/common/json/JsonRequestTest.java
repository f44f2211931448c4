package org.candour.api.common.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.OnDate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("A form is read field by field")
class JsonRequestTest {
  @Test
  void a_day_stays_a_day_and_a_time_keeps_its_moment() throws Exception {
    JsonRequest json = form("{'a': '2026-01-14', 'b': '2026-07-14T09:15:00+01:00'}");
    assertEquals(
        Optional.of(new OnDate(java.time.LocalDate.parse("2026-01-14"))), json.optionalWhen("a"));
    assertEquals(
        Optional.of(new AtInstant(java.time.Instant.parse("2026-07-14T08:15:00Z"))),
        json.optionalWhen("b"));
  }

  @Test
  void every_error_is_reported_at_once() throws Exception {
    JsonRequest json = form("{'stp': 'x', 'happened': '2026-02-30', 'review': 7}");
    json.text("review");
    json.text("step");
    json.optionalWhen("happened");
    assertEquals(
        List.of(
            "review: “review” must be text. Put it in quotation marks.",
            "step: “step” is missing. Send “step”.",
            "happened: “happened” is not a valid date or time. " + JsonTimes.FORMAT_HINT,
            "stp: “stp” is not a recognised field. Did you mean “step”?"),
        errors(json));
  }

  @Test
  void a_time_without_its_offset_is_refused_since_summer_time_makes_it_ambiguous()
      throws Exception {
    JsonRequest json = form("{'happened': '2026-01-14T09:15:00'}");
    json.optionalWhen("happened");
    assertEquals(1, errors(json).size());
  }

  @Test
  void a_year_outside_1900_to_2999_is_refused() throws Exception {
    JsonRequest json = form("{'happened': '0202-01-14'}");
    json.optionalWhen("happened");
    assertEquals(1, errors(json).size());
  }

  @Test
  void a_year_so_far_ahead_that_nothing_can_be_counted_from_it_is_refused_in_its_field()
      throws Exception {
    JsonRequest json = form("{'happened': '2999-12-24', 'until': '2151-01-01', 'a': '2150-12-31'}");
    json.optionalWhen("happened");
    json.day("until");
    json.day("a");
    assertEquals(
        List.of(
            "happened: “happened” must be in the years 1900 to 2150. " + JsonTimes.FORMAT_HINT,
            "until: “until” must be in the years 1900 to 2150. Send a date such as 2026-01-14."),
        errors(json));
    assertEquals(Optional.empty(), JsonTimes.read("2999-12-31T23:00:00Z"));
    assertEquals(Optional.empty(), JsonTimes.instant("2151-06-01T00:00:00Z"));
    for (String end : List.of("-999999999-01-01T00:00:00Z", "+999999999-12-31T23:59:59Z")) {
      assertEquals(Optional.empty(), JsonTimes.read(end), end);
      assertEquals(Optional.empty(), JsonTimes.instant(end), end);
    }
  }

  @Nested
  @DisplayName("However much is wrong with it")
  class ErrorLimits {
    private JsonRequest wrong(int many) {
      ObjectNode facts = JsonSerialisation.MAPPER.createObjectNode();
      for (int i = 0; i < many; i++) {
        facts.put("no-such-fact-" + i, true);
      }
      ObjectNode sent = JsonSerialisation.MAPPER.createObjectNode();
      sent.set("facts", facts);
      return JsonRequest.of(sent);
    }

    private List<Reason> errorsOf(int many) {
      JsonAnswerParser known =
          new JsonAnswerParser(
              Map.of(
                  "born",
                  List.of(
                      new Field(
                          "born", "Born", Optional.empty(), FieldKind.DAY, List.of(), false))));
      JsonRequest json = wrong(many);
      return assertThrows(
              InvalidRequestException.class,
              () -> {
                known.parseAll(json, "facts");
                json.validate();
              })
          .reasons();
    }

    @Test
    void it_names_the_first_fifty_and_stops() {
      assertEquals(49, errorsOf(49).size());
      List<Reason> all = assertTimeout(Duration.ofSeconds(10), () -> errorsOf(ListLimits.MEMBERS));
      assertEquals(InvalidRequestException.MAX_ERRORS, all.size());
      assertEquals(Optional.of("facts.no-such-fact-49"), all.get(49).field());
    }

    @Test
    void a_list_of_texts_has_a_maximum_length() throws Exception {
      String many =
          IntStream.range(0, 101)
              .mapToObj(i -> "'agency-" + i + "'")
              .collect(Collectors.joining(",", "{'agencies': [", "]}"));
      JsonRequest json = form(many);
      json.texts("agencies");
      assertEquals(
          List.of("agencies: “agencies” has too many items. Send at most 100."), errors(json));
    }
  }

  @Test
  void an_unknown_code_gets_a_suggestion() throws Exception {
    JsonRequest json = form("{'basis': 'reprot'}");
    json.optionalOneOf("basis", Map.of("act", 1, "report", 2));
    assertEquals(
        List.of("basis: “basis” cannot be “reprot”. Did you mean “report”?"), errors(json));
  }

  @Test
  void an_error_in_a_list_names_the_item() throws Exception {
    JsonRequest json = form("{'votes': [{'person': 'a'}, {'persn': 'b'}]}");
    json.objects("votes", vote -> vote.text("person"));
    assertEquals(
        List.of(
            "votes[1].person: “votes[1].person” is missing. Send “votes[1].person”.",
            "votes[1].persn: “votes[1].persn” is not a recognised field. Did you mean"
                + " “person”?"),
        errors(json));
  }

  @Test
  void null_is_as_if_it_were_left_out() throws Exception {
    JsonRequest json =
        JsonRequest.of(
            StrictJsonParser.read(
                new ByteArrayInputStream("{\"why\": null}".getBytes(StandardCharsets.UTF_8))));
    assertEquals(Optional.empty(), json.optionalNarrative("why"));
    json.validate();
  }

  @Nested
  @DisplayName("Answers are parsed by the fields of the framework")
  class AnswersByField {
    private final JsonAnswerParser known =
        new JsonAnswerParser(
            Map.of(
                "born", List.of(field("born", FieldKind.DAY)),
                "known", List.of(field("known", FieldKind.YES_NO)),
                "kind", List.of(field("kind", FieldKind.CHOICE, new Option("harm", "Harm"))),
                "many", List.of(field("many", FieldKind.NUMBER)),
                "story", List.of(field("story", FieldKind.NARRATIVE)),
                "name", List.of(field("name", FieldKind.TEXT))));

    @Test
    void each_by_its_kind() throws Exception {
      JsonRequest json =
          form(
              "{'facts': {'born': '2019-03-04', 'known': true, 'kind': 'harm', 'many': 3, 'story':"
                  + " 'x'}}");
      Map<String, Value> read = known.parseAll(json, "facts");
      json.validate();
      assertEquals(new Value.Choice("harm"), read.get("kind"));
      assertEquals(new Value.Whole(3), read.get("many"));
      assertEquals(new Value.YesNo(true), read.get("known"));
      assertEquals(new Value.Text("x"), read.get("story"));
    }

    @Test
    void not_known_is_an_answer() throws Exception {
      JsonRequest json = form("{'facts': {'born': {'notKnown': true}}}");
      assertEquals(Map.of("born", new Value.NotKnown()), known.parseAll(json, "facts"));
      json.validate();
    }

    @Test
    void an_invalid_answer_says_what_is_expected() throws Exception {
      JsonRequest json =
          form(
              "{'facts': {'brn': 1, 'known': 'yes', 'kind': 'ham', 'born': '2019-02-29', 'many':"
                  + " 1.5}}");
      known.parseAll(json, "facts");
      String unknown = " If it is not known, send {\"notKnown\": true}.";
      assertEquals(
          List.of(
              "facts.brn: “facts.brn” is not a fact or question in this policy. Did you"
                  + " mean “born”?",
              "facts.known: “facts.known” (A label) must be true or false." + unknown,
              "facts.kind: “facts.kind” (A label) must be one of: harm." + unknown,
              "facts.born: “facts.born” (A label) must be a valid date, such as"
                  + " 2026-01-14, or a partial date, such as 2026-01 or 2026, in the years 1900"
                  + " to 2150."
                  + unknown,
              "facts.many: “facts.many” (A label) must be a whole number." + unknown),
          errors(json));
    }

    @Test
    void blank_text_is_as_if_it_were_left_out() throws Exception {
      JsonRequest json = form("{'facts': {'name': ' ', 'story': ''}}");
      assertEquals(Map.of(), known.parseAll(json, "facts"));
      json.validate();
    }

    @Test
    void pasted_text_is_normalised_for_its_field() throws Exception {
      JsonRequest json =
          form("{'facts': {'name': 'Ann\\tLee\\nJones', 'story': 'room 1\\u000B5 children'}}");
      assertEquals(
          Map.of(
              "name",
              new Value.Text("Ann Lee Jones"),
              "story",
              new Value.Text("room 1\n5 children")),
          known.parseAll(json, "facts"));
      json.validate();
    }

    @Test
    void short_text_is_one_line_of_200_characters() throws Exception {
      for (String bad : List.of("x".repeat(201), "a\u202Eb")) {
        ObjectNode facts = JsonSerialisation.MAPPER.createObjectNode();
        facts.put("name", bad);
        ObjectNode sent = JsonSerialisation.MAPPER.createObjectNode();
        sent.set("facts", facts);
        JsonRequest json = JsonRequest.of(sent);
        known.parseAll(json, "facts");
        assertEquals(
            List.of(
                "facts.name: “facts.name” (A label) must be one line of no more than 200"
                    + " characters. If it is not known, send {\"notKnown\": true}."),
            errors(json));
      }
      JsonRequest json = form("{'facts': {'name': '" + "x".repeat(200) + "'}}");
      assertEquals(1, known.parseAll(json, "facts").size());
      json.validate();
    }

    private Field field(String id, FieldKind kind, Option... options) {
      return new Field(id, "A label", Optional.empty(), kind, List.of(options), false);
    }
  }

  @Test
  void an_id_that_two_reviews_use_is_read_by_the_one_that_takes_it() throws Exception {
    Field text = new Field("a", "A", Optional.empty(), FieldKind.NARRATIVE, List.of(), false);
    Field yes = new Field("a", "A", Optional.empty(), FieldKind.YES_NO, List.of(), false);
    JsonAnswerParser both = new JsonAnswerParser(Map.of("a", List.of(text, yes)));
    assertEquals(
        Map.of("a", new Value.YesNo(false)),
        both.parseAll(form("{'answers': {'a': false}}"), "answers"));
    assertEquals(Set.of("a"), both.fields().keySet());
  }

  private static JsonRequest form(String json) throws Exception {
    return JsonRequest.of((ObjectNode) JsonSerialisation.MAPPER.readTree(json.replace('\'', '"')));
  }

  private static List<String> errors(JsonRequest json) {
    return assertThrows(InvalidRequestException.class, json::validate).reasons().stream()
        .map(r -> r.field().orElse("") + ": " + r.message() + " " + r.remedy().orElse(""))
        .toList();
  }
}
