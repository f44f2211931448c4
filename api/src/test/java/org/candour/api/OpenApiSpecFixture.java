package org.candour.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;

/** The parsed OpenAPI specification, for validating requests and responses against its schemas. */
public final class OpenApiSpecFixture {
  private static final JsonNode DOCUMENT = load("/META-INF/openapi.yaml");

  private OpenApiSpecFixture() {}

  static JsonNode read() {
    return DOCUMENT;
  }

  /**
   * Validates JSON against the named schema and returns the errors, or an empty list if it is
   * valid.
   */
  public static List<String> validate(String schema, JsonNode json) {
    JsonNode root =
        new com.fasterxml.jackson.databind.ObjectMapper()
            .createObjectNode()
            .put("$schema", "https://json-schema.org/draft/2020-12/schema")
            .put("$ref", "#/components/schemas/" + schema)
            .set("components", DOCUMENT.path("components"));
    Schema judge =
        SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12).getSchema(root);
    return judge.validate(json).stream().map(Object::toString).sorted().toList();
  }

  /** Loads a specification from the class path. */
  static JsonNode load(String name) {
    try (InputStream yaml =
        Objects.requireNonNull(OpenApiSpecFixture.class.getResourceAsStream(name))) {
      return new YAMLMapper().readTree(yaml);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
