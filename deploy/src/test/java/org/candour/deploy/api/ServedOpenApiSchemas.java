package org.candour.deploy.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The schemas of the OpenAPI specification that the service serves. */
public final class ServedOpenApiSchemas {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Map<URI, ServedOpenApiSchemas> PARSED = new ConcurrentHashMap<>();

  private final JsonNode components;
  private final Map<String, Schema> compiled = new ConcurrentHashMap<>();

  public ServedOpenApiSchemas(String description) {
    Object document = new Load(LoadSettings.builder().build()).loadFromString(description);
    this.components = JSON.valueToTree(document).path("components");
  }

  /** Fetches and parses the specification of the API at this URL, once. */
  public static ServedOpenApiSchemas at(URI api) {
    return PARSED.computeIfAbsent(api, ServedOpenApiSchemas::fetch);
  }

  private static ServedOpenApiSchemas fetch(URI api) {
    TestApiClient anonymous =
        new TestApiClient(api, Optional.empty(), new ServedOpenApiSchemas("components: {}"));
    return new ServedOpenApiSchemas(anonymous.get("/openapi").expectStatus(200).whole().body());
  }

  /** Validates a response against the named schema and returns the errors. */
  public List<String> validate(String schema, JsonNode answer) {
    return compiled.computeIfAbsent(schema, this::compile).validate(answer).stream()
        .map(Object::toString)
        .sorted()
        .toList();
  }

  private Schema compile(String schema) {
    JsonNode root =
        JSON.createObjectNode()
            .put("$schema", "https://json-schema.org/draft/2020-12/schema")
            .put("$ref", "#/components/schemas/" + schema)
            .set("components", components);
    return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12).getSchema(root);
  }
}
