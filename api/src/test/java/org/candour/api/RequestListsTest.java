package org.candour.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.candour.api.common.json.InvalidRequestException;
import org.candour.api.common.json.JsonRequest;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Every list in a request has a limit")
class RequestListsTest {
  private static final JsonNode SPECIFICATION = OpenApiSpecFixture.read();

  private record Described(String name, boolean ofStrings, int most) {}

  private final Set<String> followed = new HashSet<>();
  private final List<Described> lists = new ArrayList<>();

  private void collect(String name, JsonNode node) {
    if (node.path("$ref").isTextual() && followed.add(node.path("$ref").asText())) {
      collect(name, resolved(node));
    }
    if (node.path("type").asText().equals("array")) {
      boolean ofStrings = resolved(node.path("items")).path("type").asText().equals("string");
      lists.add(new Described(name, ofStrings, node.path("maxItems").asInt()));
    }
    node.forEachEntry(this::collect);
    if (node.isArray()) {
      node.forEach(part -> collect(name, part));
    }
  }

  private static JsonNode resolved(JsonNode node) {
    return node.has("$ref") ? SPECIFICATION.at(node.path("$ref").asText().substring(1)) : node;
  }

  /** Returns the remedy for a list of some length, or empty if it is accepted. */
  private static Optional<String> refusal(String name, boolean ofStrings, int length) {
    ObjectNode sent = JsonNodeFactory.instance.objectNode();
    ArrayNode list = sent.putArray(name);
    for (int item = 0; item < length; item++) {
      list.add(ofStrings ? list.textNode("item-" + item) : list.objectNode());
    }
    return refusal(
        sent, ofStrings ? json -> json.texts(name) : json -> json.objects(name, any -> 0));
  }

  private static Optional<String> refusal(ObjectNode sent, Consumer<JsonRequest> reading) {
    JsonRequest json = JsonRequest.of(sent);
    reading.accept(json);
    try {
      json.validate();
      return Optional.empty();
    } catch (InvalidRequestException refused) {
      return refused.reasons().get(0).remedy();
    }
  }

  @Test
  void which_the_specification_gives_and_a_client_can_use_in_full() {
    SPECIFICATION.findValues("requestBody").forEach(body -> collect("", body));

    assertThat(lists).hasSizeGreaterThan(70);
    assertThat(lists).filteredOn(list -> list.most() == 0).isEmpty();
    assertThat(lists)
        .filteredOn(list -> refusal(list.name(), list.ofStrings(), list.most()).isPresent())
        .isEmpty();
  }

  @Test
  void even_if_it_is_new() {
    assertThat(refusal("novelties", false, 200)).isEmpty();
    assertThat(refusal("novelties", false, 201)).contains("Send at most 200.");
    assertThat(refusal("actions", false, 201)).contains("Send at most 200.");
    assertThat(refusal("include", false, 10_001)).contains("Send at most 10000.");
  }

  @Test
  void and_so_has_an_object_whose_names_the_client_chooses() {
    ObjectNode sent = JsonNodeFactory.instance.objectNode();
    ObjectNode answers = sent.putObject("answers");
    for (int answer = 0; answer < 10_000; answer++) {
      answers.put("question-" + answer, true);
    }
    assertThat(refusal(sent, json -> json.map("answers"))).isEmpty();

    answers.put("one-more", true);
    assertThat(refusal(sent, json -> json.map("answers"))).contains("Send at most 10000.");
  }
}
