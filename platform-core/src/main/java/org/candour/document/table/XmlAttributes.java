package org.candour.document.table;

import java.util.Locale;
import org.xml.sax.Attributes;

/** Looks up attributes by local name, whatever their namespace. */
final class XmlAttributes {
  private XmlAttributes() {}

  static String text(Attributes attributes, String name) {
    for (int i = 0; i < attributes.getLength(); i++) {
      if (attributes.getLocalName(i).equals(name)) {
        return attributes.getValue(i);
      }
    }
    return "";
  }

  static int number(Attributes attributes, String name, int otherwise) {
    String text = text(attributes, name);
    return text.isEmpty() ? otherwise : Integer.parseUnsignedInt(text) & Integer.MAX_VALUE;
  }

  static boolean isTrue(Attributes attributes, String name) {
    String text = text(attributes, name);
    return text.equals("1") || text.equals("true");
  }

  /** Returns a colour as #RRGGBB, or empty for values such as "auto" and "transparent". */
  static String colour(String value) {
    String hex = value.replace("#", "").toUpperCase(Locale.ROOT);
    return hex.matches("[0-9A-F]{6}") ? "#" + hex : "";
  }
}
