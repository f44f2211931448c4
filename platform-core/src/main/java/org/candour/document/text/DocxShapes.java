package org.candour.document.text;

import java.util.Set;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Finds the opaque shapes and pictures that float in front of a Word document's text. Those that
 * are inline, behind the text or have it wrapped around them hide nothing.
 */
final class DocxShapes {
  private static final Set<String> FILLS = Set.of("solidFill", "gradFill", "pattFill", "blipFill");
  private static final Set<String> CONTAINERS = Set.of("anchor", "pict", "object");
  private static final Set<String> OFF = Set.of("f", "false", "0");

  /** Six points, in English Metric Units. A line this thick can blot out a word. */
  private static final long THICK_LINE = 76_200;

  private boolean behind;
  private boolean floating;
  private boolean opaque;
  private boolean styleFills;

  private DocxShapes() {}

  static boolean anyInFront(XMLStreamReader xml) throws XMLStreamException {
    DocxShapes shape = new DocxShapes();
    for (; xml.hasNext(); xml.next()) {
      if (xml.isStartElement()) {
        shape.start(xml);
      } else if (xml.isEndElement() && CONTAINERS.contains(xml.getLocalName())) {
        if (shape.floating && shape.opaque && !shape.behind) {
          return true;
        }
        shape = new DocxShapes();
      }
    }
    return false;
  }

  private void start(XMLStreamReader xml) throws XMLStreamException {
    switch (xml.getLocalName()) {
      case "del", "moveFrom", "Fallback", "inline" -> Xml.skip(xml);
      case "txbxContent" -> {
        if (floating) {
          Xml.skip(xml);
        }
      }
      case "anchor" -> behind = Xml.attribute(xml, "behindDoc").matches("1|true");
      case "wrapNone" -> floating = true;
      case "pic", "chart", "relIds", "contentPart", "imagedata" -> opaque = true;
      case "spPr" -> properties(xml);
      case "fillRef" -> opaque |= styleFills && !Xml.attribute(xml, "idx").equals("0");
      case "group" -> position(xml);
      case "shape", "rect", "roundrect", "oval", "polyline" -> {
        position(xml);
        opaque |=
            !OFF.contains(Xml.attribute(xml, "filled"))
                && Xml.attribute(xml, "connectortype").isEmpty();
      }
      case "wrap" -> floating &= Xml.attribute(xml, "type").matches("|none");
      default -> {}
    }
  }

  /** Reads the position of a shape in VML, the format of Word 2007 and compatibility mode. */
  private void position(XMLStreamReader xml) {
    String style = Xml.attribute(xml, "style").replace(" ", "");
    floating |= style.contains("position:absolute");
    behind |= style.contains("z-index:-");
  }

  private void properties(XMLStreamReader xml) throws XMLStreamException {
    boolean line = false;
    styleFills = true;
    while (xml.nextTag() == XMLStreamReader.START_ELEMENT) {
      String element = xml.getLocalName();
      line |=
          element.equals("prstGeom") && Xml.attribute(xml, "prst").matches("line|.*Connector.*");
      styleFills &= !line && !element.equals("noFill");
      String width = element.equals("ln") ? Xml.attribute(xml, "w") : "";
      opaque |=
          (FILLS.contains(element) && !line)
              || (width.matches("\\d{1,18}") && Long.parseLong(width) >= THICK_LINE);
      Xml.skip(xml);
    }
  }
}
