package org.candour.api.common.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.candour.api.common.json.ListLimits;

/**
 * Builds the OpenAPI specification from the source file of each area and from the response records.
 * {@code .github/CONTRIBUTING.md} describes the sources.
 */
public final class OpenApiAssembler {
  private static final String COMMON = "common.yaml";

  private OpenApiAssembler() {}

  /** Takes the directory of the sources and the YAML file to write. The JSON goes beside it. */
  public static void main(String[] args) throws IOException {
    Path output = Path.of(args[1]).toAbsolutePath();
    Files.createDirectories(output.getParent());
    ObjectNode document = assemble(Path.of(args[0]));
    Files.writeString(output, OpenApiYaml.write(document));
    Files.writeString(output.resolveSibling("openapi.json"), document.toString());
  }

  static ObjectNode assemble(Path sources) throws IOException {
    ObjectNode document = merge(sources);
    for (JsonNode path : document.path("paths")) {
      for (JsonNode member : path) {
        if (member.has("responses")) {
          addStandardResponses((ObjectNode) member);
          addStandardHeaders((ObjectNode) member);
        }
      }
    }
    RecordSchemas.expand(document.withObject("/components/schemas"));
    Set<String> followed = new HashSet<>();
    document.findValues("requestBody").forEach(body -> addListLimits("", body, document, followed));
    return document;
  }

  /** Joins the source files as they are written. */
  public static ObjectNode merge(Path sources) throws IOException {
    ObjectNode document = OpenApiYaml.read(sources.resolve(COMMON));
    for (Path file : areaFiles(sources)) {
      ObjectNode area = OpenApiYaml.read(file);
      addAll(document.withObject("/paths"), area.path("paths"), file);
      for (Map.Entry<String, JsonNode> kind : area.path("components").properties()) {
        addAll(document.withObject("/components/" + kind.getKey()), kind.getValue(), file);
      }
      if (!area.remove(List.of("paths", "components")).isEmpty()) {
        throw new IllegalArgumentException(file + " may have only paths and components");
      }
    }
    return document;
  }

  private static List<Path> areaFiles(Path sources) throws IOException {
    try (Stream<Path> files = Files.list(sources)) {
      return files
          .filter(file -> file.toString().endsWith(".yaml") && !file.endsWith(COMMON))
          .sorted()
          .toList();
    }
  }

  private static void addAll(ObjectNode target, JsonNode additions, Path file) {
    for (Map.Entry<String, JsonNode> addition : additions.properties()) {
      if (target.putIfAbsent(addition.getKey(), addition.getValue()) != null) {
        throw new IllegalArgumentException(addition.getKey() + " is defined again in " + file);
      }
    }
  }

  /** An operation replaces a standard response by declaring its own, or removes it with null. */
  private static void addStandardResponses(ObjectNode operation) {
    Map<String, JsonNode> responses = new TreeMap<>();
    responses.put("default", sharedResponse("AnyProblem"));
    boolean isPublic = operation.has("security") && operation.path("security").isEmpty();
    if (!isPublic) {
      responses.put("401", sharedResponse("NotSignedIn"));
      responses.put("404", sharedResponse("NotFound"));
    }
    operation.path("responses").forEachEntry(responses::put);
    responses.values().removeIf(JsonNode::isNull);
    operation.putObject("responses").setAll(responses);
  }

  /** Every request may name the API version, and every list that takes a page links to the next. */
  private static void addStandardHeaders(ObjectNode operation) {
    ArrayNode parameters = operation.withArrayProperty("parameters");
    if (parameters.findValuesAsText("$ref").contains("#/components/parameters/page")) {
      operation.withObject("/responses/200/headers/Link").put("$ref", "#/components/headers/Link");
    }
    parameters.addObject().put("$ref", "#/components/parameters/apiVersion");
  }

  /** A list in a request has the limit that is enforced, unless it declares a lower one. */
  private static void addListLimits(
      String field, JsonNode node, JsonNode document, Set<String> followed) {
    if (node.path("$ref").isTextual() && followed.add(node.path("$ref").asText())) {
      addListLimits(field, resolve(node, document), document, followed);
    }
    if (node.path("type").asText().equals("array") && !node.has("maxItems")) {
      boolean ofStrings =
          resolve(node.path("items"), document).path("type").asText().equals("string");
      ((ObjectNode) node)
          .put("maxItems", ofStrings ? ListLimits.STRINGS : ListLimits.ofObjects(field));
    }
    node.forEachEntry((name, part) -> addListLimits(name, part, document, followed));
    if (node.isArray()) {
      node.forEach(part -> addListLimits(field, part, document, followed));
    }
  }

  private static JsonNode resolve(JsonNode schema, JsonNode document) {
    return schema.has("$ref") ? document.at(schema.path("$ref").asText().substring(1)) : schema;
  }

  private static JsonNode sharedResponse(String name) {
    return JsonNodeFactory.instance.objectNode().put("$ref", "#/components/responses/" + name);
  }
}
