package org.candour.api.common.openapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Assembling the OpenAPI specification")
class OpenApiAssemblerTest {
  private static final String SHELF =
      "components: {schemas: {Shelf: {x-record: " + Shelf.class.getName() + ", properties: {%s}}}}";

  @TempDir Path sources;

  enum State {
    IN_USE,
    EMPTY
  }

  record Shelf(State state, Optional<LocalDate> checked, List<Shelf> parts, double width) {}

  private JsonNode assemble(String area) throws IOException {
    Files.writeString(sources.resolve("common.yaml"), "paths: {/shared: {}}");
    Files.writeString(sources.resolve("area.yaml"), area);
    return OpenApiAssembler.assemble(sources);
  }

  @Test
  void derives_properties_and_keeps_what_is_declared() throws IOException {
    JsonNode document =
        assemble(SHELF.formatted("checked: {description: When}, width: {type: number}"));
    assertThat(document.at("/components/schemas/Shelf"))
        .isEqualTo(
            new YAMLMapper()
                .readTree(
                    """
    type: object
    additionalProperties: false
    required: [state, parts, width]
    properties:
      state: {type: string, enum: [in-use, empty]}
      checked: {type: string, format: date, description: When}
      parts: {type: array, items: {$ref: "#/components/schemas/Shelf"}}
      width: {type: number}
    """));
  }

  @Test
  void adds_the_standard_responses_that_apply() throws IOException {
    JsonNode path =
        assemble(
                """
    paths:
      /a:
        get: {responses: {"200": {}}}
        put: {responses: {"404": null}}
        post: {security: [], responses: {}}
    """)
            .at("/paths/~1a");
    assertThat(path.at("/get/responses").fieldNames())
        .toIterable()
        .containsExactly("200", "401", "404", "default");
    assertThat(path.at("/put/responses").fieldNames())
        .toIterable()
        .containsExactly("401", "default");
    assertThat(path.at("/post/responses").fieldNames()).toIterable().containsExactly("default");
  }

  @Test
  void refuses_sources_that_disagree_with_each_other_or_the_code() {
    assertThatThrownBy(() -> assemble("paths: {/shared: {}}"))
        .hasMessageContaining("/shared is defined again");
    assertThatThrownBy(() -> assemble("schemas: {}"))
        .hasMessageContaining("only paths and components");
    assertThatThrownBy(() -> assemble("components: {schemas: {A: {x-record: Gone}}}"))
        .hasMessageContaining("no record Gone");
    assertThatThrownBy(() -> assemble(SHELF.formatted(""))).hasMessageContaining("width in Shelf");
    assertThatThrownBy(() -> assemble(SHELF.formatted("width: {type: number}, depth: {}")))
        .hasMessageContaining("no component depth");
  }

  @Test
  void quotes_text_that_older_parsers_would_convert() {
    assertThat(
            OpenApiYaml.write(new YAMLMapper().valueToTree(List.of("on", "2026-01-14", "09:30"))))
        .contains("\"on\"", "\"2026-01-14\"", "\"09:30\"");
  }
}
