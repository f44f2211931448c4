package org.candour.document.text;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.candour.document.office.ZipContainer;
import org.candour.document.text.DocumentText.Feature;

/** Reads an OpenDocument text or presentation as a stream. POI does not read these formats. */
final class OpenDocumentText {
  private final TextCollector text;
  private final Set<String> hiddenStyles = new HashSet<>();
  private final Set<String> blackedOutStyles = new HashSet<>();
  private final Set<String> inFrontStyles = new HashSet<>();
  private String style = "";
  private int paragraphDepth;

  private OpenDocumentText(TextCollector text) {
    this.text = text;
  }

  static void read(ZipContainer zip, TextCollector text) throws IOException, XMLStreamException {
    OpenDocumentText reader = new OpenDocumentText(text);
    for (String part : List.of("styles.xml", "content.xml")) {
      if (zip.getEntry(part) != null) {
        try (InputStream in = zip.stream(part)) {
          reader.read(Xml.reader(in));
        }
      }
    }
  }

  private void read(XMLStreamReader xml) throws XMLStreamException {
    for (; xml.hasNext(); xml.next()) {
      if (xml.isStartElement()) {
        start(xml);
      } else if (xml.isEndElement()) {
        end(xml.getLocalName());
      } else if (xml.isCharacters() && paragraphDepth > 0) {
        text.append(xml.getText().replaceAll("\\s+", " "));
      }
    }
  }

  private void start(XMLStreamReader xml) throws XMLStreamException {
    String element = xml.getLocalName();
    if (element.endsWith("-properties")) {
      styleProperties(xml);
    } else if (isHidden(xml)) {
      Xml.skip(xml);
    } else if (blackedOutStyles.contains(Xml.attribute(xml, "style-name"))) {
      text.appendBar();
      Xml.skip(xml);
    } else {
      content(element, xml);
    }
  }

  private void styleProperties(XMLStreamReader xml) {
    if (Xml.attribute(xml, "display").equals("none")
        || Xml.attribute(xml, "visibility").equals("hidden")) {
      hiddenStyles.add(style);
    }
    if (Xml.attribute(xml, "wrap").equals("run-through")
        && !Xml.attribute(xml, "run-through").equals("background")) {
      inFrontStyles.add(style);
    }
    String colour = Xml.attribute(xml, "color");
    if (!colour.isEmpty() && colour.equals(Xml.attribute(xml, "background-color"))) {
      blackedOutStyles.add(style);
    }
  }

  private boolean isHidden(XMLStreamReader xml) {
    return hiddenStyles.contains(Xml.attribute(xml, "style-name"))
        || Xml.attribute(xml, "is-hidden").equals("true")
        || (xml.getLocalName().equals("section") && Xml.attribute(xml, "display").equals("none"));
  }

  private void content(String element, XMLStreamReader xml) throws XMLStreamException {
    if (inFrontStyles.contains(Xml.attribute(xml, "style-name"))
        && !Xml.attribute(xml, "anchor-type").equals("as-char")) {
      text.note(Feature.SHAPE_IN_FRONT);
    }
    switch (element) {
      case "style", "default-style" -> {
        style = element.equals("style") ? Xml.attribute(xml, "name") : "(default)";
        if (hiddenStyles.contains(Xml.attribute(xml, "parent-style-name"))) {
          hiddenStyles.add(style);
        }
      }
      case "changed-region" -> {
        text.note(Feature.TRACKED_CHANGES);
        Xml.skip(xml);
      }
      case "annotation" -> {
        text.note(Feature.COMMENTS);
        Xml.skip(xml);
      }
      case "image", "object" -> {
        text.note(Feature.PICTURES);
        Xml.skip(xml);
      }
      case "notes", "master-styles", "desc", "title", "note-citation" -> Xml.skip(xml);
      case "table" -> text.startTable();
      case "p", "h" -> {
        text.endParagraph(false);
        paragraphDepth++;
      }
      case "s", "tab" -> text.append(" ");
      case "line-break" -> text.append("\n");
      default -> {}
    }
  }

  private void end(String element) {
    switch (element) {
      case "p", "h" -> {
        text.endParagraph(element.equals("h"));
        paragraphDepth--;
      }
      case "table-cell", "covered-table-cell" -> text.endCell();
      case "table-row" -> text.endRow();
      case "table" -> text.endTable();
      default -> {}
    }
  }
}
