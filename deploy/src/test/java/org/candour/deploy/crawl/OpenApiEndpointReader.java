package org.candour.deploy.crawl;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The service's OpenAPI specification, read as every operation with every variant of its body. */
record OpenApiEndpointReader(JsonNode document) {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Set<String> VERBS = Set.of("get", "put", "post", "delete", "patch");

  static OpenApiEndpointReader of(String yaml) {
    return new OpenApiEndpointReader(
        JSON.valueToTree(new Load(LoadSettings.builder().build()).loadFromString(yaml)));
  }

  List<CrawlEndpoint> operations() {
    List<CrawlEndpoint> all = new ArrayList<>();
    for (Map.Entry<String, JsonNode> path : document.path("paths").properties()) {
      for (Map.Entry<String, JsonNode> verb : path.getValue().properties()) {
        if (VERBS.contains(verb.getKey())) {
          all.addAll(forms(path.getKey(), path.getValue(), verb));
        }
      }
    }
    return all;
  }

  private List<CrawlEndpoint> forms(String path, JsonNode item, Map.Entry<String, JsonNode> verb) {
    JsonNode operation = verb.getValue();
    String id = operation.path("operationId").asText();
    List<String> query = new ArrayList<>();
    List<String> headers = new ArrayList<>();
    for (JsonNode of : List.of(item.path("parameters"), operation.path("parameters"))) {
      for (JsonNode given : of) {
        JsonNode parameter = resolved(given);
        String name = parameter.path("name").asText();
        switch (parameter.path("in").asText()) {
          case "query" -> query.add(name);
          case "header" -> headers.add(name);
          default -> {} // path parameters come from the path template
        }
      }
    }
    List<CrawlEndpoint> forms = new ArrayList<>();
    bodies(id, operation.path("requestBody"))
        .forEach(
            (form, sent) ->
                forms.add(
                    new CrawlEndpoint(
                        form,
                        verb.getKey().toUpperCase(java.util.Locale.ROOT),
                        "/api" + path,
                        query,
                        headers,
                        sent,
                        operation.has("security") && operation.path("security").isEmpty())));
    return forms;
  }

  /** Returns the body templates by operation and variant, such as {@code recordOnCase do-step}. */
  private Map<String, CrawlEndpoint.BodyTemplate> bodies(String id, JsonNode body) {
    if (body.isMissingNode()) {
      return Map.of(id, CrawlEndpoint.BodyTemplate.NOTHING);
    }
    JsonNode json = body.at("/content/application~1json/schema");
    JsonNode yaml = body.at("/content/application~1yaml");
    if (!yaml.isMissingNode()) {
      return Map.of(id, new Text(id, "application/yaml"));
    }
    if (body.path("content").has("application/octet-stream")) {
      return Map.of(id, new CrawlEndpoint.FixedBody("application/octet-stream", "A note."));
    }
    if (json.isMissingNode()) {
      throw new CrawlValues.MissingValueException(id, "a body of " + body.path("content"));
    }
    JsonNode mapping = resolved(json).at("/discriminator/mapping");
    if (mapping.isMissingNode()) {
      return Map.of(id, new JsonBodyTemplate(this, id, json));
    }
    Map<String, CrawlEndpoint.BodyTemplate> forms = new LinkedHashMap<>();
    mapping
        .properties()
        .forEach(
            form -> {
              String name = id + " " + form.getKey();
              JsonNode schema = JSON.createObjectNode().put("$ref", form.getValue().asText());
              forms.put(name, new JsonBodyTemplate(this, name, schema));
            });
    return forms;
  }

  /** Resolves a reference, or returns the node itself. */
  JsonNode resolved(JsonNode node) {
    JsonNode found = node;
    while (found.has("$ref")) {
      found = document.at(found.path("$ref").asText().substring(1));
    }
    return found;
  }

  /** A text document body, taken from the value named {@code yaml}. */
  private record Text(String what, String type) implements CrawlEndpoint.BodyTemplate {
    @Override
    public String body(CrawlValues values, Set<String> besides) {
      return values
          .of(what, "yaml")
          .replaceFirst(
              "(?m)^partnership: \\S+$", "partnership: " + values.of(what, "partnership"));
    }
  }
}
