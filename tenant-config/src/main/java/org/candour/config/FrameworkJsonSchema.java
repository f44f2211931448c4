package org.candour.config;

import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import org.candour.config.schema.FrameworkSchema;
import org.candour.config.tree.PolicyNode;

/** The framework's schema as it is published, in JSON Schema draft 2020-12. */
public final class FrameworkJsonSchema {

  private static final String JSON = write(FrameworkSchema.readPublished(), "") + "\n";

  private FrameworkJsonSchema() {}

  public static byte[] text() {
    return JSON.getBytes(StandardCharsets.UTF_8);
  }

  private static String write(PolicyNode node, String indent) {
    String inner = indent + "  ";
    if (node.isList()) {
      return node.items().stream()
          .map(item -> "\n" + inner + write(item, inner))
          .collect(Collectors.joining(",", "[", "\n" + indent + "]"));
    }
    if (node.isMapping()) {
      return node.children().stream()
          .map(child -> "\n" + inner + quote(child.key()) + ": " + write(child, inner))
          .collect(Collectors.joining(",", "{", "\n" + indent + "}"));
    }
    return node.isText() ? quote(node.text()) : node.value().toString();
  }

  private static String quote(String text) {
    StringBuilder quoted = new StringBuilder("\"");
    for (int i = 0; i < text.length(); i++) {
      char character = text.charAt(i);
      if (character == '"' || character == '\\') {
        quoted.append('\\').append(character);
      } else if (character < ' ') {
        quoted.append(String.format("\\u%04x", (int) character));
      } else {
        quoted.append(character);
      }
    }
    return quoted.append('"').toString();
  }
}
