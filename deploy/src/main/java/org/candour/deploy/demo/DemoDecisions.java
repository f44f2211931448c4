package org.candour.deploy.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.domain.tenancy.PartnershipId;

/** Reads the scripts in {@code decisions.yaml}, each of which is played for several people. */
final class DemoDecisions {
  private static final Pattern PAST_TIME = Pattern.compile("(T-\\d+)( \\d\\d:\\d\\d)?");

  private DemoDecisions() {}

  /** Returns a partnership's scripts, each followed by its variations. */
  static Stream<JsonNode> of(PartnershipId partnership) {
    return DemoDataFiles.itemsOf(partnership, DemoDataFiles.read("decisions")).stream()
        .flatMap(
            script ->
                Stream.concat(
                    Stream.of(script),
                    script.path("variations").valueStream().map(each -> vary(script, each))));
  }

  private static JsonNode vary(JsonNode script, JsonNode variation) {
    ObjectNode copy = script.deepCopy();
    variation
        .path("further lines")
        .forEach(line -> copy.withArray("lines").add(line.<JsonNode>deepCopy()));
    change(copy.path("lines"), variation);
    return copy;
  }

  /** Replaces each field that the variation names, and moves every other time back. */
  private static void change(JsonNode node, JsonNode variation) {
    if (node instanceof ObjectNode object) {
      for (Map.Entry<String, JsonNode> field : object.properties()) {
        Matcher time = PAST_TIME.matcher(field.getValue().asText());
        if (variation.has(field.getKey())) {
          field.setValue(variation.get(field.getKey()));
        } else if (time.matches()) {
          String day = variation.path("other days").path(time.group(1)).asText(time.group(1));
          int days =
              Integer.parseInt(day.substring("T-".length()))
                  + variation.path("days earlier").asInt();
          field.setValue(TextNode.valueOf("T-" + days + Objects.toString(time.group(2), "")));
        }
      }
    }
    node.forEach(child -> change(child, variation));
  }
}
