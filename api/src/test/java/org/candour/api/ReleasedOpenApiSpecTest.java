package org.candour.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.LocalDate;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.api.common.json.ApiVersionFallbacks;
import org.candour.api.common.json.WireCodes;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * API clients were written against the released specification, so nothing in it may be removed and
 * the file itself never changes.
 */
@DisplayName("Each released description")
class ReleasedOpenApiSpecTest {
  /** Keys that are documentation for people and mean nothing to API clients. */
  private static final Set<String> WORDS = Set.of("description", "summary", "example", "examples");

  private static final Set<String> TODAY = parts(OpenApiSpecFixture.read());

  static Stream<LocalDate> releases() {
    return Stream.of(
        ApiVersionFallbacks.FIRST, LocalDate.of(2026, 12, 25), LocalDate.of(2026, 12, 26));
  }

  @ParameterizedTest
  @MethodSource("releases")
  void has_no_path_method_parameter_field_or_code_that_is_missing_today(LocalDate release) {
    assertThat(parts(document(release)).stream().filter(part -> !TODAY.contains(part))).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("releases")
  void has_no_request_that_requires_more_today(LocalDate release) {
    JsonNode document = document(release);
    Set<String> forms = new TreeSet<>();
    document.findValues("requestBody").forEach(body -> addSchemas(document, body, forms));
    assertThat(added(release, "/required: ").filter(part -> forms.contains(part.split("/", 5)[3])))
        .isEmpty();
  }

  @ParameterizedTest
  @MethodSource("releases")
  void knows_every_code_of_today_but_those_declared_as_later(LocalDate release) {
    Set<String> declared =
        ApiVersionFallbacks.TODAY.all().entrySet().stream()
            .filter(code -> code.getValue().since().isAfter(release))
            .map(code -> WireCodes.of(code.getKey()))
            .collect(Collectors.toSet());
    assertThat(addedCodes(release).filter(code -> !declared.contains(code))).isEmpty();
  }

  @Test
  void lacks_every_code_that_is_declared_as_later() {
    assertThat(releases().flatMap(ReleasedOpenApiSpecTest::addedCodes))
        .containsAll(ApiVersionFallbacks.TODAY.all().keySet().stream().map(WireCodes::of).toList());
  }

  private static JsonNode document(LocalDate release) {
    return OpenApiSpecFixture.load("/released/openapi-" + release + ".yaml");
  }

  /** An older client never receives the codes of a request parameter, so those may grow freely. */
  private static Stream<String> addedCodes(LocalDate release) {
    return added(release, "/enum: ")
        .filter(part -> !part.contains("/parameters/"))
        .map(part -> part.replaceFirst(".*/enum: ", ""));
  }

  /** The items added since a release to the lists of this name that the release already had. */
  private static Stream<String> added(LocalDate release, String list) {
    Set<String> released = parts(document(release));
    return TODAY.stream()
        .filter(part -> !released.contains(part) && part.contains(list))
        .filter(part -> released.contains(part.substring(0, part.indexOf(list))));
  }

  private static void addSchemas(JsonNode document, JsonNode in, Set<String> names) {
    for (String address : in.findValuesAsText("$ref")) {
      String name = address.substring(address.lastIndexOf('/') + 1);
      if (names.add(name)) {
        addSchemas(document, document.at("/components/schemas").path(name), names);
      }
    }
  }

  /** Returns every path in the document and every value that matters to an API client. */
  private static Set<String> parts(JsonNode document) {
    Set<String> parts = new TreeSet<>();
    add(document.path("paths"), "/paths", parts);
    add(document.path("components"), "/components", parts);
    return parts;
  }

  private static void add(JsonNode node, String at, Set<String> parts) {
    if (node.isTextual()) {
      parts.add(at + ": " + node.textValue());
    } else if (node.isArray()) {
      node.forEach(element -> add(element, at, parts));
    } else if (node.isObject()) {
      parts.add(at);
      node.properties()
          .forEach(
              property -> {
                if (at.endsWith("/properties") || !WORDS.contains(property.getKey())) {
                  add(property.getValue(), at + "/" + property.getKey(), parts);
                }
              });
    }
  }
}
