package org.candour.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.error.ErrorCollector;
import org.candour.config.error.FrameworkError;
import org.candour.config.error.FrameworkError.Category;
import org.candour.config.schema.FrameworkSchema;
import org.candour.config.schema.KeyGroup;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.config.yaml.BoundedYamlParser;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Keeps the published JSON Schema in step with the framework reader, which is the authority. A key
 * added to either one fails here until it is added to the other. If no test document makes the
 * reader look for a key, add it to {@code every-key.yaml}.
 */
@Tag("sampled")
@DisplayName("The published schema agrees with the reader")
class FrameworkJsonSchemaTest {
  private static final int MORE = Integer.getInteger("candour.bent", 1);

  private static final Schema VALIDATOR =
      SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
          .getSchema(new String(FrameworkJsonSchema.text(), StandardCharsets.UTF_8));
  private static final Map<String, Set<String>> REQUESTED_KEYS = requestedKeys();

  static Stream<byte[]> sound() {
    return Stream.concat(
        BundledFrameworks.partnerships().stream().map(BundledFrameworks::text),
        Stream.of(
            BundledFrameworks.text(BundledFrameworks.example()),
            SmallFramework.SOUND.getBytes(StandardCharsets.UTF_8),
            everyKey()));
  }

  @ParameterizedTest
  @MethodSource("sound")
  void every_valid_framework_passes_the_schema(byte[] yaml) {
    assertEquals(List.of(), describe(new FrameworkReader().read(yaml).frameworkErrors()));
    assertEquals(List.of(), messages(MutatedFramework.json(yaml)));
  }

  @Test
  void every_key_the_reader_asks_for_is_in_the_schema_at_that_path() {
    List<String> missing = new ArrayList<>();
    REQUESTED_KEYS.forEach(
        (part, keys) -> {
          Set<String> known = FrameworkSchema.keys(FrameworkSchema.definition(part)).keySet();
          keys.stream()
              .filter(key -> !known.contains(key))
              .forEach(
                  key ->
                      missing.add(
                          "The reader asks for “"
                              + key
                              + "” in “"
                              + part
                              + "”. Add it under $defs → "
                              + part
                              + " → properties of framework.schema.yaml, with a description"
                              + " and an example."));
        });
    assertEquals("", String.join("\n", missing));
  }

  @Test
  void every_key_of_the_schema_is_asked_for_by_the_reader_at_that_place() {
    List<String> unread = new ArrayList<>();
    FrameworkSchema.parts()
        .forEach(
            (part, schema) ->
                FrameworkSchema.keys(schema).keySet().stream()
                    .filter(key -> !REQUESTED_KEYS.getOrDefault(part, Set.of()).contains(key))
                    .forEach(
                        key ->
                            unread.add(
                                "The schema knows “"
                                    + key
                                    + "” in “"
                                    + part
                                    + "”, and the reader never asked for it there. Read it, take it"
                                    + " out of framework.schema.yaml, or use it in"
                                    + " every-key.yaml.")));
    assertEquals("", String.join("\n", unread));
  }

  @Test
  void a_mutated_framework_has_a_structural_error_exactly_when_the_schema_rejects_it() {
    Random random = new Random(20260401);
    List<String> apart = new ArrayList<>();
    int refused = 0;
    int all = 0;
    for (byte[] yaml : sound().toList()) {
      JsonNode sound = MutatedFramework.json(yaml);
      int times = (yaml.length < 25_000 ? Sample.size(20, 60) : Sample.size(0, 6)) * MORE;
      for (int i = 0; i < times; i++) {
        MutatedFramework bent = new MutatedFramework(sound, random);
        mutate(bent, i % 4);
        List<String> defects = structural(bent);
        List<String> messages = messages(bent.root());
        all++;
        refused += messages.isEmpty() ? 0 : 1;
        if (defects.isEmpty() != messages.isEmpty()) {
          apart.add(bent.description() + "\n  reader: " + defects + "\n  schema: " + messages);
        }
      }
    }
    System.out.println("schema and reader: " + all + " bent documents, refused " + refused);
    assertTrue(refused > all / 3, "most of them are still sound: " + refused);
    assertEquals("", String.join("\n", apart.subList(0, Math.min(12, apart.size()))));
  }

  @Test
  void a_blank_reference_is_an_error_of_structure_and_not_of_spelling() {
    String blank = SmallFramework.SOUND.replace("is: local-authority", "is: \" \"");

    assertThat(new FrameworkReader().read(blank).frameworkErrors())
        .extracting(FrameworkError::kind)
        .containsExactly(FrameworkError.Kind.BAD_VALUE);
  }

  @Test
  void every_key_has_a_description_and_an_example() {
    FrameworkSchema.parts()
        .forEach(
            (part, schema) ->
                FrameworkSchema.keys(schema)
                    .forEach(
                        (key, takes) -> {
                          assertTrue(takes.text("description").endsWith("."), part + ": " + key);
                          assertFalse(takes.texts("examples").isEmpty(), part + ": " + key);
                        }));
  }

  @Test
  void the_reference_page_has_a_section_per_part_and_a_row_per_key() throws IOException {
    String page = LanguageReferenceGenerator.markdown();
    FrameworkSchema.parts()
        .forEach(
            (part, schema) -> {
              assertTrue(page.contains("\n## " + schema.findText("title").orElseThrow()), part);
              FrameworkSchema.keys(schema)
                  .keySet()
                  .forEach(key -> assertTrue(page.contains("| `" + key + "` |"), part + key));
            });
    Path target = Files.createDirectories(Path.of("target"));
    Files.writeString(target.resolve("framework-reference.md"), page);
  }

  @Test
  void the_manual_names_every_key() throws IOException {
    StringBuilder pages = new StringBuilder(Files.readString(Path.of("docs/language.md")));
    try (DirectoryStream<Path> topics =
        Files.newDirectoryStream(Path.of("docs/language"), "*.md")) {
      for (Path topic : topics) {
        pages.append(Files.readString(topic));
      }
    }
    String manual = pages.toString();

    assertThat(FrameworkSchema.parts().values())
        .flatMap(part -> FrameworkSchema.keys(part).keySet())
        .filteredOn(key -> !mentions(manual, key))
        .as("keys missing from the language reference")
        .isEmpty();
  }

  /** Checks for the key as inline code, or with a value in YAML. */
  private static boolean mentions(String markdown, String key) {
    return markdown.contains("`" + key + "`")
        || markdown.contains("`" + key + ":")
        || Pattern.compile("(?m)(^ *|[{,] )" + Pattern.quote(key) + ":").matcher(markdown).find();
  }

  private static void mutate(MutatedFramework bent, int how) {
    switch (how) {
      case 0 -> bent.unknownKey();
      case 1 -> bent.missingKey();
      case 2 -> bent.wrongType();
      default -> bent.wrongWord();
    }
  }

  private static List<String> structural(MutatedFramework bent) {
    return describe(
        new FrameworkReader()
            .read(bent.bytes()).frameworkErrors().stream()
                .filter(d -> d.kind().sort() == Category.STRUCTURE)
                .toList());
  }

  private static List<String> messages(JsonNode json) {
    return VALIDATOR.validate(json).stream().map(Object::toString).limit(5).toList();
  }

  private static List<String> describe(List<FrameworkError> errors) {
    return errors.stream().map(FrameworkError::describe).toList();
  }

  /**
   * Returns the keys that the reader looks for in the valid frameworks, grouped by schema
   * definition.
   */
  private static Map<String, Set<String>> requestedKeys() {
    Map<String, Set<String>> asked = new TreeMap<>();
    Map<String, PolicyNode> parts = FrameworkSchema.parts();
    sound()
        .forEach(
            yaml ->
                new FrameworkReader()
                    .read(
                        BoundedYamlParser.parse(ByteString.of(yaml).utf8(), new ErrorCollector())
                            .orElseThrow(),
                        new ErrorCollector(
                            (location, keys) ->
                                asked
                                    .computeIfAbsent(
                                        part(location.path(), parts), definition -> new TreeSet<>())
                                    .addAll(keys))));
    return asked;
  }

  /** Returns the schema definition that applies at a document path. */
  private static String part(String path, Map<String, PolicyNode> all) {
    List<PolicyNode> here = FrameworkSchema.applicable(List.of(FrameworkSchema.root()));
    for (String step : path.isEmpty() ? new String[0] : path.replace("[", ".[").split("\\.")) {
      List<PolicyNode> next = new ArrayList<>();
      here.forEach(
          schema ->
              below(schema, step)
                  .ifPresent(s -> next.addAll(FrameworkSchema.applicable(List.of(s)))));
      here = next;
    }
    Map<String, PolicyNode> parts = new LinkedHashMap<>(all);
    Set<PolicyPath> applicable = here.stream().map(PolicyNode::path).collect(Collectors.toSet());
    parts.values().removeIf(part -> !applicable.contains(part.path()));
    assertEquals(
        1,
        parts.size(),
        "The reader reads a set of keys at "
            + path
            + ", and the schema has "
            + parts.keySet()
            + " there. Add a part of its own under $defs, with unevaluatedProperties false.");
    return parts.keySet().iterator().next();
  }

  private static Optional<PolicyNode> below(PolicyNode schema, String step) {
    if (step.startsWith("[")) {
      return schema.findMapping("items");
    }
    return schema
        .get("properties")
        .findMapping(step)
        .or(() -> schema.findMapping("additionalProperties"));
  }

  private static byte[] everyKey() {
    return PolicyFixtures.resource("/every-key.yaml").getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void every_key_group_lists_only_keys_of_the_schema() {
    Set<String> known = new TreeSet<>();
    FrameworkSchema.parts()
        .values()
        .forEach(part -> known.addAll(FrameworkSchema.keys(part).keySet()));
    assertThat(KeyGroup.values())
        .hasSameSizeAs(FrameworkSchema.root().get("x-key-groups").keys())
        .allSatisfy(
            group ->
                assertThat(group.keys())
                    .isNotEmpty()
                    .doesNotHaveDuplicates()
                    .filteredOn(key -> !known.contains(key))
                    .isEmpty());
  }

  @Test
  void the_published_json_is_the_source_without_its_key_groups() throws IOException {
    ObjectMapper mapper = new ObjectMapper();
    JsonNode published = mapper.readTree(FrameworkJsonSchema.text());

    assertEquals(mapper.valueToTree(FrameworkSchema.readPublished().value()), published);
    assertFalse(published.has("x-key-groups"));
    assertTrue(published.at("/$defs/step/unevaluatedProperties").isBoolean());
  }
}
