package org.candour.document.read.text;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.candour.document.read.office.ZipContainer;

/** The parts of a Word file, and what must be known about its pages before its text is read. */
final class DocxPackage {
  final String main;
  final DocxNode settings;
  private final ZipContainer zip;
  private final DocxNode links;
  private final List<DocxNode> sections = new ArrayList<>();
  private DocxNode background = DocxNode.NONE;
  private boolean bodyHasDrawings;

  DocxPackage(ZipContainer zip, Runnable checkTime) throws IOException, XMLStreamException {
    this.zip = zip;
    main = zip.mainPart().orElseThrow(IOException::new);
    links = whole(main.replaceFirst("([^/]+)$", "_rels/$1.rels"));
    settings = related("settings");
    try (InputStream in = zip.stream(main)) {
      for (XMLStreamReader xml = Xml.reader(in); xml.hasNext(); xml.next()) {
        switch (xml.isStartElement() ? xml.getLocalName() : "") {
          case "sectPr" -> sections.add(DocxNode.read(xml));
          case "background" -> background = DocxNode.read(xml);
          case "anchor", "pict", "object" -> bodyHasDrawings = true;
          case "p" -> checkTime.run();
          default -> {}
        }
      }
    }
  }

  void read(String part, Consumer<DocxNode> reader) throws IOException, XMLStreamException {
    if (zip.getEntry(part) != null) {
      try (InputStream in = zip.stream(part)) {
        reader.accept(DocxNode.read(Xml.reader(in)));
      }
    }
  }

  private DocxNode whole(String part) throws IOException, XMLStreamException {
    List<DocxNode> root = new ArrayList<>();
    read(part, root::add);
    return root.isEmpty() ? DocxNode.NONE : root.get(0);
  }

  DocxNode related(String kind) throws IOException, XMLStreamException {
    return whole(nameOf(kind));
  }

  String nameOf(String kind) {
    return targets(link -> link.get("Type").endsWith("/" + kind)).findFirst().orElse("");
  }

  private Stream<String> targets(Predicate<DocxNode> wanted) {
    return links.children().stream()
        .filter(wanted)
        .filter(link -> !link.get("TargetMode").equals("External"))
        .map(link -> URI.create("/" + main).resolve(link.get("Target")).getPath());
  }

  /** Returns the headers or footers in use. Word also keeps those that were switched off. */
  List<String> shown(String kind) {
    Set<String> ids = new HashSet<>();
    Map<String, String> current = new HashMap<>();
    for (DocxNode section : sections) {
      section
          .children(kind + "Reference")
          .forEach(link -> current.put(link.get("type"), link.get("id")));
      current.forEach(
          (type, id) -> {
            if ((!type.equals("first") || section.child("titlePg").isOn())
                && (!type.equals("even") || settings.child("evenAndOddHeaders").isOn())) {
              ids.add(id);
            }
          });
    }
    return targets(link -> ids.contains(link.get("Id"))).toList();
  }

  DocxNode background() {
    return settings.child("displayBackgroundShape").isOn() ? background : DocxNode.NONE;
  }

  boolean mayHaveShapes(String part) {
    return bodyHasDrawings || !part.equals(main);
  }

  boolean hasColumns() {
    return sections.stream()
        .anyMatch(section -> DocxNode.measure(section.child("cols").get("num"), 1, 1) > 1);
  }

  double pageHeight() {
    return largest("pgSz", "h", 842);
  }

  double pageWidth() {
    return largest("pgSz", "w", 595);
  }

  double leftMargin() {
    return largest("pgMar", "left", 72);
  }

  double topMargin() {
    return sections.stream()
        .mapToDouble(section -> Math.abs(section.child("pgMar").points("top")))
        .min()
        .orElse(0);
  }

  private double largest(String element, String attribute, double otherwise) {
    return sections.stream()
        .mapToDouble(section -> section.child(element).points(attribute))
        .filter(points -> points > 0)
        .max()
        .orElse(otherwise);
  }
}
