package org.candour.deploy.journey;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What happens in one case, in the words of the pages. {@code journeys.yaml} explains the parts.
 *
 * @param main whether the short suite plays it
 */
record Story(
    String name,
    String policy,
    String type,
    boolean main,
    int age,
    int cases,
    List<String> choices,
    List<String> once,
    List<String> first,
    List<String> otherwise,
    Map<String, String> answers) {

  static List<Story> all() {
    try (InputStream text = Story.class.getResourceAsStream("/journeys.yaml")) {
      JsonNode file = new YAMLMapper().readTree(text);
      return file.path("journeys")
          .propertyStream()
          .map(one -> of(one.getKey(), one.getValue(), file))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Story of(String name, JsonNode own, JsonNode shared) {
    Map<String, String> answers = new LinkedHashMap<>();
    Stream.of(own, shared)
        .flatMap(part -> part.path("answers").propertyStream())
        .forEach(answer -> answers.putIfAbsent(answer.getKey(), answer.getValue().asText()));
    return new Story(
        name,
        own.path("policy").asText(),
        own.path("type").asText(),
        own.path("main").asBoolean(),
        own.path("age").asInt(7),
        own.path("cases").asInt(2),
        list("choose", own, shared),
        list("choose once", own, shared),
        list("press first", own, shared),
        list("press otherwise", own, shared),
        answers);
  }

  private static List<String> list(String key, JsonNode own, JsonNode shared) {
    return Stream.of(own, shared)
        .flatMap(part -> part.path(key).valueStream())
        .map(JsonNode::asText)
        .toList();
  }

  /** Returns the answer to the first of its questions that matches this label. */
  Optional<String> answerTo(String label) {
    return answers.entrySet().stream()
        .filter(
            answer ->
                Pattern.compile(answer.getKey(), Pattern.CASE_INSENSITIVE).matcher(label).find())
        .map(Map.Entry::getValue)
        .findFirst();
  }

  /** Returns the story with these options put before its usual choices. */
  Story preferring(List<String> options) {
    List<String> all = Stream.concat(options.stream(), choices.stream()).toList();
    return new Story(name, policy, type, main, age, cases, all, once, first, otherwise, answers);
  }

  /** Returns the story of an agency that does not know the family. */
  Story withNothingHeld() {
    return new Story(
        name,
        policy,
        type,
        main,
        age,
        cases,
        List.of("Not involved|No information held"),
        once,
        List.of("Send a nil return"),
        otherwise,
        answers);
  }
}
