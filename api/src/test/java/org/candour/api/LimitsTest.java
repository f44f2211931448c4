package org.candour.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.api.cases.CaseCommandParser;
import org.candour.api.cases.access.AccessCommandParser;
import org.candour.api.cases.protections.ProtectionCommandParser;
import org.candour.api.common.filter.CommandOptionsParser;
import org.candour.api.common.json.InvalidRequestException;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.JsonTimes;
import org.candour.api.meetings.MeetingCommandParser;
import org.candour.api.people.PeopleCommandParser;
import org.candour.api.records.retention.RetentionCommandParser;
import org.candour.config.BundledFrameworks;
import org.candour.domain.framework.Framework;
import org.candour.domain.rule.Reason;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Requests are validated by their parsers. This verifies that the OpenAPI specification documents
 * the same limits.
 */
@DisplayName("The OpenAPI specification documents the length and year limits of request fields")
class LimitsTest {
  private static final Framework ANY = BundledFrameworks.all().values().iterator().next();
  private static final JsonNodeFactory MAKE = JsonNodeFactory.instance;
  private static final JsonNode SCHEMAS = OpenApiSpecFixture.read().at("/components/schemas");
  private static final Pattern AT_MOST = Pattern.compile("at most (\\d+)( characters)?\\.");

  /** Every JSON request, by schema name, with its parser. */
  private static final Map<String, BiConsumer<JsonRequest, Framework>> SENT =
      new TreeMap<>(
          Map.of(
              "Referral",
              CaseCommandParser::referral,
              "CaseEntry",
              CaseCommandParser::read,
              "AccessRequest",
              (json, any) -> AccessCommandParser.request(json),
              "AccessEntry",
              (json, any) -> AccessCommandParser.read(json),
              "ProtectionEntry",
              (json, any) -> ProtectionCommandParser.read(json),
              "MeetingCall",
              (json, any) -> MeetingCommandParser.call(json, "panel"),
              "DutyEntry",
              (json, any) -> MeetingCommandParser.duty(json, "audit"),
              "MeetingEntry",
              MeetingCommandParser::read,
              "RetentionEntry",
              (json, any) -> RetentionCommandParser.read(json),
              "PeopleEntry",
              (json, any) -> PeopleCommandParser.read(json, any, false)));

  /** A request schema and its parser. */
  record RequestSchema(String schema, BiConsumer<JsonRequest, Framework> reader) {
    @Override
    public String toString() {
      return schema;
    }

    /** Returns the validation errors for this request, by field. */
    Map<String, Reason> errors(ObjectNode sent) {
      JsonRequest json = JsonRequest.of(sent);
      reader.accept(json, ANY);
      CommandOptionsParser.of(json);
      Map<String, Reason> faults = new TreeMap<>();
      try {
        json.validate();
      } catch (InvalidRequestException invalid) {
        invalid.reasons().forEach(reason -> faults.put(reason.field().orElse(""), reason));
      }
      return faults;
    }
  }

  static Stream<RequestSchema> forms() {
    return SENT.entrySet().stream()
        .flatMap(
            e -> {
              List<String> entries = new ArrayList<>();
              SCHEMAS
                  .path(e.getKey())
                  .path("oneOf")
                  .forEach(alternative -> entries.add(name(alternative.path("$ref").asText())));
              return (entries.isEmpty() ? List.of(e.getKey()) : entries)
                  .stream().map(schema -> new RequestSchema(schema, e.getValue()));
            });
  }

  @ParameterizedTest
  @MethodSource("forms")
  void of_every_text_and_every_list_of_texts(RequestSchema form) {
    Map<String, Integer> described = new TreeMap<>();
    properties(form.schema())
        .forEach(
            (field, schema) -> {
              text(schema).ifPresent(s -> described.put(field, s.path("maxLength").asInt()));
              if (isList(schema)) {
                described.put(field, schema.at("/items/maxLength").asInt());
                described.put(field + "[]", schema.path("maxItems").asInt());
              }
            });
    assertEquals(described, parserLimits(form));
  }

  /**
   * Returns the parser's length limit for each field, found by sending values that are all too
   * long.
   */
  private static Map<String, Integer> parserLimits(RequestSchema form) {
    Map<String, Integer> limits = new TreeMap<>();
    for (ObjectNode sent : all(form.schema(), schema -> filled(schema, tooLong(schema), 1))) {
      form.errors(sent)
          .forEach((field, fault) -> limit(fault).ifPresent(l -> limits.put(field, l)));
    }
    for (ObjectNode sent : all(form.schema(), schema -> filled(schema, "x", 1_000))) {
      form.errors(sent)
          .forEach((field, fault) -> limit(fault).ifPresent(l -> limits.put(field + "[]", l)));
    }
    dates(form.schema()).keySet().forEach(limits::remove);
    return limits;
  }

  /** Returns one character more than is documented, which a parser with a higher limit accepts. */
  private static String tooLong(JsonNode schema) {
    return "x".repeat(resolveRef(schema).findPath("maxLength").asInt() + 1);
  }

  private static Optional<Integer> limit(Reason fault) {
    Matcher matcher = AT_MOST.matcher(fault.remedy().orElse(""));
    return matcher.find() ? Optional.of(Integer.valueOf(matcher.group(1))) : Optional.empty();
  }

  @ParameterizedTest
  @MethodSource("forms")
  void of_every_day_and_every_time(RequestSchema form) {
    Map<String, String> refused = new TreeMap<>();
    for (ObjectNode sent : all(form.schema(), schema -> filled(schema, "2151-01-01", 1))) {
      form.errors(sent)
          .forEach(
              (field, fault) -> {
                if (fault.message().endsWith("must be in the years 1900 to 2150.")) {
                  boolean time = fault.remedy().orElse("").equals(JsonTimes.FORMAT_HINT);
                  refused.put(field, time ? "GivenWhen" : "GivenDay");
                }
              });
    }
    assertEquals(dates(form.schema()), refused);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1899-12-31", "1900-01-01", "1999-12-31", "2026-01-14", "2099-12-31", "2100-01-01",
        "2149-12-31", "2150-12-31", "2151-01-01", "2200-01-01", "2999-12-31", "0926-01-14",
        "12026-01-14", "2026-1-14", "yesterday"
      })
  void and_accepts_the_same_dates_as_the_parser(String day) {
    assertEquals(
        JsonTimes.day(day).isPresent(),
        OpenApiSpecFixture.validate("GivenDay", TextNode.valueOf(day)).isEmpty());
    assertEquals(
        JsonTimes.read(day).isPresent(),
        OpenApiSpecFixture.validate("GivenWhen", TextNode.valueOf(day)).isEmpty());
    String time = day + "T09:15:00Z";
    assertEquals(
        JsonTimes.read(time).isPresent(),
        OpenApiSpecFixture.validate("GivenWhen", TextNode.valueOf(time)).isEmpty());
    assertFalse(OpenApiSpecFixture.validate("GivenDay", TextNode.valueOf(time)).isEmpty());
  }

  @ParameterizedTest
  @MethodSource("forms")
  void and_requests_do_not_reuse_response_schemas(RequestSchema form) {
    properties(form.schema())
        .forEach((field, s) -> assertFalse(s.path("$ref").asText().endsWith("/When"), field));
  }

  // --- the specification ---

  private static String name(String ref) {
    return ref.substring(ref.lastIndexOf('/') + 1);
  }

  private static JsonNode resolveRef(JsonNode schema) {
    return schema.has("$ref") ? SCHEMAS.path(name(schema.path("$ref").asText())) : schema;
  }

  /** Returns the date and time fields with their types. */
  private static Map<String, String> dates(String schema) {
    Map<String, String> dates = new TreeMap<>();
    properties(schema)
        .forEach(
            (field, s) -> {
              String name = name(s.path("$ref").asText());
              if (name.startsWith("Given")) {
                dates.put(field, name);
              }
            });
    return dates;
  }

  /** Returns the schema if it is free text rather than a code, date or time. */
  private static Optional<JsonNode> text(JsonNode schema) {
    boolean date = name(schema.path("$ref").asText()).startsWith("Given");
    return Optional.of(resolveRef(schema))
        .filter(s -> s.path("type").asText().equals("string") && !s.has("enum") && !date);
  }

  private static boolean isList(JsonNode schema) {
    return schema.at("/items/type").asText().equals("string");
  }

  /** Returns every field of a schema. Fields of list items are given as those of the first item. */
  private static Map<String, JsonNode> properties(String schema) {
    Map<String, JsonNode> all = new LinkedHashMap<>();
    collect("", SCHEMAS.path(schema), all);
    return all;
  }

  private static void collect(String path, JsonNode schema, Map<String, JsonNode> all) {
    schema.path("allOf").forEach(part -> collect(path, resolveRef(part), all));
    schema
        .path("properties")
        .properties()
        .forEach(
            e -> {
              all.put(path + e.getKey(), e.getValue());
              JsonNode items = resolveRef(e.getValue().path("items"));
              if (items.has("properties")) {
                collect(path + e.getKey() + "[0].", items, all);
              }
            });
  }

  // --- requests ---

  /** Builds a filled-in request for every code that one of its fields may have. */
  private static List<ObjectNode> all(String schema, Function<JsonNode, JsonNode> filling) {
    ObjectNode first = filledIn("", schema, filling);
    List<ObjectNode> all = new ArrayList<>(List.of(first));
    properties(schema)
        .forEach(
            (field, s) ->
                resolveRef(s)
                    .path("enum")
                    .forEach(
                        code -> {
                          if (!field.contains("[")) {
                            all.add(first.deepCopy().set(field, code));
                          }
                        }));
    return all;
  }

  private static ObjectNode filledIn(
      String path, String schema, Function<JsonNode, JsonNode> filling) {
    ObjectNode sent = MAKE.objectNode();
    properties(schema)
        .forEach(
            (field, s) -> {
              String own = field.startsWith(path) ? field.substring(path.length()) : "[";
              if (!own.contains("[")) {
                boolean forms = resolveRef(s.path("items")).has("properties");
                sent.set(
                    own,
                    forms
                        ? MAKE.arrayNode().add(filledIn(field + "[0].", schema, filling))
                        : filling.apply(s));
              }
            });
    return sent;
  }

  private static JsonNode filled(JsonNode schema, String text, int times) {
    JsonNode resolved = resolveRef(schema);
    if (resolved.has("enum")) {
      return resolved.path("enum").get(0);
    }
    return switch (resolved.path("type").asText()) {
      case "string" -> TextNode.valueOf(text);
      case "integer" -> MAKE.numberNode(1);
      case "array" -> {
        var list = MAKE.arrayNode();
        for (int i = 0; i < times; i++) {
          list.add(times == 1 ? text : text + i);
        }
        yield list;
      }
      default -> MAKE.objectNode();
    };
  }
}
