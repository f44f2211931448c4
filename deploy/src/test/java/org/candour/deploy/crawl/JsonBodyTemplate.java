package org.candour.deploy.crawl;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * A JSON body generated from its schema, with the required fields and any optional ones requested
 * by name.
 */
record JsonBodyTemplate(OpenApiEndpointReader description, String what, JsonNode schema)
    implements CrawlEndpoint.BodyTemplate {
  private static final ObjectMapper JSON = new ObjectMapper();

  @Override
  public String type() {
    return "application/json";
  }

  @Override
  public String body(CrawlValues values, Set<String> besides) {
    return value("", schema, values, besides).toString();
  }

  private JsonNode value(String name, JsonNode given, CrawlValues values, Set<String> besides) {
    JsonNode wanted = description.resolved(given);
    Map<String, JsonNode> parts = new LinkedHashMap<>();
    Set<String> needed = new TreeSet<>();
    gather(wanted, parts, needed);
    if (what.equals("savePrivateNote")) {
      needed.add("text"); // only an existing note may omit its text
    }
    if (what.equals("recordOnAudit") && name.isEmpty()) {
      needed.add("name"); // for the configured value of `do`
    }
    if (what.equals("changePublicReferrals")) {
      needed.add("turn"); // it needs either this or `decline`
    }
    if (what.equals("recordOnReviewDocument")) {
      needed.addAll(Set.of("version", "bodies", "closes")); // for the first value of `do`
    }
    if (what.equals("commentOnReviewReport")) {
      needed.add("closes"); // for the first value of `do`
    }
    if (what.equals("askAgencyQuestion")) {
      needed.addAll(Set.of("text", "dueOn")); // only a request to search again may omit them
    }
    if (what.equals("addCaseReferral")) {
      needed.add("duplicate"); // it needs either this or `referral`
    }
    if (what.equals("recordOnCase open-review")) {
      needed.add(
          "agency"); // only a review that a decision opens, or an unlisted referrer, has none
    }
    if (!parts.isEmpty()) {
      ObjectNode all = JSON.createObjectNode();
      parts.forEach(
          (part, partSchema) -> {
            if (needed.contains(part) || besides.contains(part)) {
              all.set(part, value(part, partSchema, values, besides));
            }
          });
      return all;
    }
    if (wanted.has("enum")) {
      return chosen(name, wanted.path("enum"), values);
    }
    return switch (wanted.path("type").asText()) {
      case "boolean" -> JSON.getNodeFactory().booleanNode(true);
      case "integer" -> JSON.getNodeFactory().numberNode(Long.parseLong(scalar(name, values)));
      case "object" -> answers(name, values);
      case "array" -> {
        ArrayNode array = JSON.createArrayNode();
        array.add(value(name, wanted.path("items"), values, besides));
        yield array;
      }
      default -> JSON.getNodeFactory().textNode(scalar(name, values));
    };
  }

  /** Two fields have the name of a record's id, but take a number and the content of a file. */
  private String scalar(String name, CrawlValues values) {
    if (name.equals("draft") && what.startsWith("recordOnPublication")) {
      return values.of(what, "number");
    }
    return values.of(what, name.equals("file") && what.startsWith("import") ? "table" : name);
  }

  /** Returns the configured enum value, or else the first. */
  private JsonNode chosen(String name, JsonNode words, CrawlValues values) {
    for (JsonNode word : words) {
      if (values.knows(what, name) && values.of(what, name).equals(word.asText())) {
        return word;
      }
    }
    return words.path(0);
  }

  /** Returns the configured answers and facts, keyed by framework field id, or none. */
  private JsonNode answers(String name, CrawlValues values) {
    ObjectNode all = JSON.createObjectNode();
    if (values.knows(what, name)) {
      String[] pair = values.of(what, name).split("=", 2);
      all.put(pair[0], Boolean.parseBoolean(pair[1]));
    }
    return all;
  }

  private void gather(JsonNode wanted, Map<String, JsonNode> parts, Set<String> needed) {
    wanted.path("allOf").forEach(part -> gather(description.resolved(part), parts, needed));
    wanted
        .path("properties")
        .properties()
        .forEach(property -> parts.put(property.getKey(), property.getValue()));
    wanted.path("required").forEach(name -> needed.add(name.asText()));
  }
}
