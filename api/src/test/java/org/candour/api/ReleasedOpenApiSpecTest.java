package org.candour.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.api.common.json.ApiVersionFallbacks;
import org.candour.api.common.json.WireCodes;
import org.candour.api.common.openapi.OpenApiAssembler;
import org.candour.proof.ByteString;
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

  private static final Path RELEASED = Path.of("src/test/resources/released");

  private static final Map<LocalDate, JsonNode> DOCUMENTS = new HashMap<>();
  private static final Map<LocalDate, Set<String>> PARTS = new HashMap<>();

  private static final Set<String> TODAY = parts(OpenApiSpecFixture.read());

  private static final LocalDate LATEST = releases().max(LocalDate::compareTo).orElseThrow();

  static Stream<LocalDate> releases() {
    return Stream.of(RELEASED.toFile().list())
        .filter(name -> name.startsWith("openapi-"))
        .map(name -> LocalDate.parse(name.replaceAll("openapi-|\\.yaml", "")))
        .sorted();
  }

  @ParameterizedTest
  @MethodSource("releases")
  void is_the_file_that_was_released(LocalDate release) throws IOException {
    String name = "openapi-" + release + ".yaml";
    String checksum = ByteString.utf8(Files.readString(RELEASED.resolve(name))).sha256().hex();

    assertThat(Files.readAllLines(RELEASED.resolve("checksums.txt")))
        .as("A released specification never changes. Add a line only when you pin a release")
        .contains(checksum + " " + name);
  }

  @ParameterizedTest
  @MethodSource("releases")
  void has_no_path_method_parameter_field_or_code_that_is_missing_today(LocalDate release) {
    assertThat(parts(release).stream().filter(part -> !TODAY.contains(part))).isEmpty();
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
        ApiVersionFallbacks.DECLARED.all().entrySet().stream()
            .filter(code -> code.getValue().since().isAfter(release))
            .map(code -> WireCodes.of(code.getKey()))
            .collect(Collectors.toSet());
    assertThat(addedCodes(release).filter(code -> !declared.contains(code))).isEmpty();
  }

  @Test
  void lacks_every_code_that_is_declared_as_later() {
    assertThat(releases().flatMap(ReleasedOpenApiSpecTest::addedCodes))
        .containsAll(
            ApiVersionFallbacks.DECLARED.all().keySet().stream().map(WireCodes::of).toList());
  }

  @Test
  void gains_nothing_under_its_own_date() {
    Set<String> additions = new TreeSet<>(TODAY);
    additions.removeAll(parts(LATEST));

    assertThat(ApiVersionFallbacks.DECLARED.dates().tailSet(LATEST.plusDays(1)))
        .as(
            "All additions since %s share one new date, in ApiVersionFallbacks.NEWEST: %s",
            LATEST, additions)
        .hasSizeBetween(additions.isEmpty() ? 0 : 1, 1);
  }

  /** Each line has the version that added a code, the code, and what earlier versions get. */
  @Test
  void keeps_the_date_and_the_fallback_of_each_of_its_codes() throws IOException {
    List<String> released =
        ApiVersionFallbacks.DECLARED.all().entrySet().stream()
            .filter(code -> !code.getValue().since().isAfter(LATEST))
            .map(
                code ->
                    String.join(
                        " ",
                        code.getValue().since().toString(),
                        WireCodes.of(code.getKey()),
                        WireCodes.of(code.getValue().before())))
            .sorted()
            .toList();
    Files.write(Path.of("target/fallbacks.txt"), released);

    assertThat(released)
        .as("A released fallback never changes, and a new code needs a date after %s", LATEST)
        .isEqualTo(Files.readAllLines(RELEASED.resolve("fallbacks.txt")));
  }

  /**
   * A record decides its schema, so renaming a component would otherwise change the API unnoticed.
   */
  @Test
  void is_extended_by_records_only_as_listed() throws IOException {
    List<String> additions = unreleasedFields();
    Path actual = Files.write(Path.of("target/unreleased-fields.txt"), additions);
    Path listed = Path.of("src/test/resources/unreleased-fields.txt");
    assertThat(additions)
        .as("If this change to the API is intended, copy %s to %s", actual, listed)
        .isEqualTo(Files.readAllLines(listed));
  }

  private static List<String> unreleasedFields() throws IOException {
    JsonNode sources =
        OpenApiAssembler.merge(Path.of("src/main/openapi")).at("/components/schemas");
    JsonNode latest = document(LATEST);
    List<String> lines = new ArrayList<>();
    for (Map.Entry<String, JsonNode> source : sources.properties()) {
      if (source.getValue().has("x-record")) {
        lines.addAll(addedFields(source.getKey(), latest));
      }
    }
    return lines.stream().sorted().toList();
  }

  /** Returns a line for each field of a schema that has gained anything since a release. */
  private static List<String> addedFields(String name, JsonNode release) {
    JsonNode current = OpenApiSpecFixture.read().at("/components/schemas/" + name);
    JsonNode released = release.at("/components/schemas/" + name);
    List<String> lines = new ArrayList<>();
    for (Map.Entry<String, JsonNode> field : current.path("properties").properties()) {
      Set<String> added = fieldParts(current, field.getKey());
      added.removeAll(fieldParts(released, field.getKey()));
      if (!added.isEmpty()) {
        lines.add((name + "." + field.getKey() + " " + String.join(" ", added).strip()).strip());
      }
    }
    return lines;
  }

  private static Set<String> fieldParts(JsonNode schema, String field) {
    Set<String> parts = new TreeSet<>();
    add(schema.path("properties").path(field), "", parts);
    if (schema.path("required").valueStream().map(JsonNode::asText).anyMatch(field::equals)) {
      parts.add("required");
    }
    return parts;
  }

  private static JsonNode document(LocalDate release) {
    return DOCUMENTS.computeIfAbsent(
        release, date -> OpenApiSpecFixture.load("/released/openapi-" + date + ".yaml"));
  }

  /** An older client never receives the codes of a request parameter, so those may grow freely. */
  private static Stream<String> addedCodes(LocalDate release) {
    return added(release, "/enum: ")
        // A client only sends these, so a new one cannot surprise it.
        .filter(
            part ->
                Stream.of("/parameters/", "/PublicReferralAction/", "/ReviewDocumentEntry/")
                    .noneMatch(part::contains))
        .map(part -> part.replaceFirst(".*/enum: ", ""));
  }

  /** The items added since a release to the lists of this name that the release already had. */
  private static Stream<String> added(LocalDate release, String list) {
    Set<String> released = parts(release);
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

  private static Set<String> parts(LocalDate release) {
    return PARTS.computeIfAbsent(release, date -> parts(document(date)));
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
