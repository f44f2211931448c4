package org.candour.document.read.office;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.xml.sax.Attributes;
import org.xml.sax.helpers.DefaultHandler;

/** Finds the first element of an XML part that matches by local name and attributes. */
final class ElementFinder extends DefaultHandler {
  private final BiPredicate<String, Map<String, String>> wanted;
  private Optional<Map<String, String>> found = Optional.empty();

  private ElementFinder(BiPredicate<String, Map<String, String>> wanted) {
    this.wanted = wanted;
  }

  /** Returns the element's attributes by local name. */
  static Optional<Map<String, String>> find(
      ZipContainer zip, String part, BiPredicate<String, Map<String, String>> wanted)
      throws IOException {
    ElementFinder finder = new ElementFinder(wanted);
    zip.parse(part, finder);
    return finder.found;
  }

  @Override
  public void startElement(String uri, String name, String qualified, Attributes attributes) {
    if (found.isEmpty()) {
      Map<String, String> values = new HashMap<>();
      for (int i = 0; i < attributes.getLength(); i++) {
        values.put(attributes.getLocalName(i), attributes.getValue(i));
      }
      found = Optional.of(values).filter(all -> wanted.test(name, all));
    }
  }
}
