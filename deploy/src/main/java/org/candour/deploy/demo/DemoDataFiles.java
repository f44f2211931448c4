package org.candour.deploy.demo;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import org.candour.api.common.json.JsonSerialisation;
import org.candour.domain.tenancy.PartnershipId;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Reads the demo's YAML data files. */
final class DemoDataFiles {
  private DemoDataFiles() {}

  /** Reads {@code demonstration/NAME.yaml} from the classpath. */
  static JsonNode read(String name) {
    try (InputStream yaml = open(name)) {
      if (yaml == null) {
        return JsonSerialisation.MAPPER.createArrayNode();
      }
      Object read = new Load(LoadSettings.builder().build()).loadFromInputStream(yaml);
      return JsonSerialisation.MAPPER.valueToTree(read);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the items of a list that belong to a partnership. */
  static List<JsonNode> itemsOf(PartnershipId partnership, JsonNode list) {
    return list.valueStream()
        .filter(item -> item.path("partnership").asText().equals(partnership.value()))
        .toList();
  }

  private static @Nullable InputStream open(String name) {
    return DemoDataFiles.class.getResourceAsStream("/demonstration/" + name + ".yaml");
  }
}
