package org.candour.api.meetings.packs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.api.common.json.InvalidRequestException;
import org.candour.api.common.json.JsonAnswerParser;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.common.command.PackCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The answers that are sent with a pack")
class MeetingPacksResourceTest {
  private static final List<String> CASES = List.of("A-1", "A-2", "A-3");
  private static final JsonAnswerParser QUESTIONS =
      new JsonAnswerParser(
          Map.of(
              "told",
              List.of(
                  new Field(
                      "told",
                      "Were they told?",
                      Optional.empty(),
                      FieldKind.YES_NO,
                      List.of(),
                      false))));

  private static JsonRequest json(String text) throws IOException {
    return JsonRequest.of((ObjectNode) new ObjectMapper().readTree(text.replace('\'', '"')));
  }

  @Test
  void are_for_every_case_unless_a_case_has_its_own() throws IOException {
    JsonRequest json =
        json(
            "{'answers': {'told': true}, 'cases': [{'reference': 'A-2', 'answers': {'told': false}}, {'reference': 'A-3'}]}");

    assertThat(MeetingPacksResource.command(json, QUESTIONS, CASES).answers())
        .isEqualTo(
            Map.of(
                "told",
                new Value.YesNo(true),
                PackCommand.SendPack.keyFor("told", "A-2"),
                new Value.YesNo(false)));
    json.validate();
  }

  @Test
  void are_optional() throws IOException {
    JsonRequest json = json("{}");

    assertThat(MeetingPacksResource.command(json, QUESTIONS, CASES).answers()).isEmpty();
    json.validate();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'answers': {'told': true}}",
        "{'reference': 'A-9', 'answers': {'told': true}}",
        "{'reference': 'A-1', 'answers': {'told': 'perhaps'}}",
        "{'reference': 'A-1', 'answers': {'other': true}}",
        "{'reference': 'A-1', 'answers': {'told': true}}, {'reference': 'A-1', 'answers': {'told': false}}"
      })
  void are_refused_if_those_of_a_case_are_unclear(String cases) throws IOException {
    JsonRequest json = json("{'cases': [" + cases + "]}");

    MeetingPacksResource.command(json, QUESTIONS, CASES);

    assertThatThrownBy(json::validate).isInstanceOf(InvalidRequestException.class);
  }
}
