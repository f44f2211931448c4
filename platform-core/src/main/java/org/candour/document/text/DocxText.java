package org.candour.document.text;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.poi.openxml4j.exceptions.InvalidFormatException;
import org.apache.poi.openxml4j.opc.PackagePart;
import org.apache.poi.openxml4j.opc.PackageRelationship;
import org.apache.poi.openxml4j.opc.PackagingURIHelper;
import org.apache.poi.openxml4j.opc.TargetMode;
import org.candour.document.office.ZipContainer;
import org.candour.document.text.DocumentText.Feature;

/**
 * Reads a Word document as a stream. POI's object model needs some twenty times the size of the XML
 * and leaves out text boxes and the content controls that forms are made of.
 */
final class DocxText {
  private static final Set<String> OFF = Set.of("0", "false", "off");
  private static final String WHITE = "FFFFFF";
  private static final int MAX_STYLE_DEPTH = 20;
  private static final int MAX_SPAN = 63;

  private final ZipContainer zip;
  private final TextCollector text;
  private final Map<String, String> parentStyles = new HashMap<>();
  private final Map<String, Boolean> hiddenStyles = new HashMap<>();

  private String paragraphStyle = "";
  private String paragraphFill = "";
  private String cellFill = "";
  private int cellSpan = 1;
  private int textBoxDepth;
  private boolean partLeftOut;
  private Run run = new Run();

  /** The formatting that decides whether a run can be seen. */
  private static final class Run {
    boolean hidden;
    String colour = "";
    String highlight = "";
    String fill = "";
  }

  private DocxText(ZipContainer zip, TextCollector text) {
    this.zip = zip;
    this.text = text;
  }

  static void read(ZipContainer zip, TextCollector text)
      throws IOException, XMLStreamException, InvalidFormatException {
    String name = "/" + zip.mainPart().orElseThrow(IOException::new);
    PackagePart main = zip.openPackage().getPart(PackagingURIHelper.createPartName(name));
    DocxText reader = new DocxText(zip, text);
    for (PackagePart styles : related(main, "styles")) {
      reader.readStyles(styles);
    }
    for (PackagePart header : related(main, "header")) {
      reader.readPart(header, false);
    }
    reader.readPart(main, true);
    for (String kind : List.of("footnotes", "endnotes", "footer")) {
      for (PackagePart part : related(main, kind)) {
        reader.readPart(part, false);
      }
    }
  }

  private static List<PackagePart> related(PackagePart main, String kind)
      throws InvalidFormatException {
    List<PackagePart> parts = new ArrayList<>();
    for (PackageRelationship link : main.getRelationships()) {
      if (link.getTargetMode() != TargetMode.EXTERNAL
          && link.getRelationshipType().endsWith("/" + kind)) {
        parts.add(main.getRelatedPart(link));
      }
    }
    return parts;
  }

  private void readStyles(PackagePart part) throws IOException, XMLStreamException {
    try (InputStream in = zip.stream(part.getPartName().getName())) {
      String style = "";
      for (XMLStreamReader xml = Xml.reader(in); xml.hasNext(); xml.next()) {
        if (xml.isStartElement()) {
          switch (xml.getLocalName()) {
            case "style" -> style = Xml.attribute(xml, "styleId");
            case "basedOn" -> parentStyles.put(style, value(xml));
            case "vanish" -> hiddenStyles.put(style, isOn(xml));
            default -> {}
          }
        }
      }
    }
  }

  private boolean isHiddenStyle(String style) {
    String at = style;
    for (int depth = 0; at != null && depth < MAX_STYLE_DEPTH; depth++) {
      Boolean hidden = hiddenStyles.get(at);
      if (hidden != null) {
        return hidden;
      }
      at = parentStyles.get(at);
    }
    return false;
  }

  /** A shape in a header or footer lies behind the body, so it affects only its own part. */
  private void readPart(PackagePart part, boolean body) throws IOException, XMLStreamException {
    try (InputStream in = zip.stream(part.getPartName().getName())) {
      boolean covered = DocxShapes.anyInFront(Xml.reader(in));
      if (covered && body) {
        text.note(Feature.SHAPE_IN_FRONT);
      }
      partLeftOut = covered && !body;
    }
    try (InputStream in = zip.stream(part.getPartName().getName())) {
      for (XMLStreamReader xml = Xml.reader(in); xml.hasNext(); xml.next()) {
        if (xml.isStartElement()) {
          start(xml);
        } else if (xml.isEndElement()) {
          end(xml.getLocalName());
        }
      }
    }
  }

  private void start(XMLStreamReader xml) throws XMLStreamException {
    switch (xml.getLocalName()) {
      case "del", "moveFrom", "rPrChange", "pPrChange", "tcPrChange" -> {
        text.note(Feature.TRACKED_CHANGES);
        Xml.skip(xml);
      }
      case "ins", "moveTo" -> text.note(Feature.TRACKED_CHANGES);
      case "commentReference" -> text.note(Feature.COMMENTS);
      case "Fallback", "sdtPr", "tblPr", "tblPrEx" -> Xml.skip(xml);
      case "drawing", "pict", "object" -> {
        if (run.hidden) {
          Xml.skip(xml);
        }
      }
      case "blip", "imagedata", "chart", "relIds" -> text.note(Feature.PICTURES);
      case "txbxContent" -> {
        text.endParagraph(false);
        textBoxDepth++;
      }
      case "tbl" -> text.startTable();
      case "tc" -> {
        cellFill = "";
        cellSpan = 1;
      }
      case "p" -> {
        paragraphStyle = "";
        paragraphFill = "";
      }
      case "r" -> {
        run = new Run();
        run.hidden = isHiddenStyle(paragraphStyle);
      }
      case "rPr", "pPr", "tcPr" -> properties(xml);
      case "checkBox" -> checkBox(xml);
      case "ddList" -> dropDown(xml);
      case "t" -> show(xml.getElementText());
      case "tab", "ptab" -> show(" ");
      case "br", "cr" -> show("\n");
      case "noBreakHyphen" -> show("-");
      case "sym" -> show(symbol(Xml.attribute(xml, "char")));
      default -> {}
    }
  }

  private void end(String element) {
    switch (element) {
      case "p" -> text.endParagraph(paragraphStyle.matches("(?i)heading.*|title"));
      case "txbxContent" -> textBoxDepth--;
      case "tc" -> {
        for (int i = 0; i < cellSpan; i++) {
          text.endCell();
        }
        cellFill = "";
        cellSpan = 1;
      }
      case "tr" -> text.endRow();
      case "tbl" -> text.endTable();
      default -> {}
    }
  }

  /** Reads the direct children of a run's, paragraph's or cell's properties. */
  private void properties(XMLStreamReader xml) throws XMLStreamException {
    String owner = xml.getLocalName();
    while (xml.nextTag() == XMLStreamReader.START_ELEMENT) {
      switch (owner + " " + xml.getLocalName()) {
        case "rPr rStyle" -> run.hidden |= isHiddenStyle(value(xml));
        case "rPr vanish" -> run.hidden = isOn(xml);
        case "rPr color" -> run.colour = colour(value(xml));
        case "rPr highlight" -> run.highlight = value(xml);
        case "rPr shd" -> run.fill = colour(Xml.attribute(xml, "fill"));
        case "pPr pStyle" -> paragraphStyle = value(xml);
        case "pPr shd" -> paragraphFill = colour(Xml.attribute(xml, "fill"));
        case "pPr numPr" -> text.append("\u2022 ");
        case "tcPr shd" -> cellFill = colour(Xml.attribute(xml, "fill"));
        case "tcPr gridSpan" -> cellSpan = Math.min(MAX_SPAN, Integer.parseInt(value(xml)));
        default -> {}
      }
      Xml.skip(xml);
    }
  }

  private void show(String content) {
    if (run.hidden) {
      return;
    }
    String inheritedFill = paragraphFill.isEmpty() ? cellFill : paragraphFill;
    String fill = run.fill.isEmpty() ? inheritedFill : run.fill;
    // a style or a shape may supply a background that is not known here
    boolean onPaper =
        fill.isEmpty() && paragraphStyle.isEmpty() && !text.inTable() && textBoxDepth == 0;
    if (run.highlight.equals("black") && !run.colour.equals(WHITE)) {
      text.appendBar();
    } else if (partLeftOut) {
      text.note(Feature.COVERED_TEXT);
    } else if (run.highlight.isEmpty() && run.colour.equals(onPaper ? WHITE : fill)) {
      text.append(run.colour.isEmpty() ? content : " ");
    } else {
      text.append(content);
    }
  }

  private void checkBox(XMLStreamReader xml) throws XMLStreamException {
    boolean ticked = false;
    while (xml.nextTag() == XMLStreamReader.START_ELEMENT) {
      if (xml.getLocalName().equals("default") || xml.getLocalName().equals("checked")) {
        ticked = isOn(xml);
      }
      Xml.skip(xml);
    }
    show(ticked ? "\u2612" : "\u2610");
  }

  private void dropDown(XMLStreamReader xml) throws XMLStreamException {
    int chosen = 0;
    int index = 0;
    while (xml.nextTag() == XMLStreamReader.START_ELEMENT) {
      if (xml.getLocalName().equals("result")) {
        chosen = Integer.parseInt(value(xml));
      } else if (xml.getLocalName().equals("listEntry") && index++ == chosen) {
        show(value(xml));
      }
      Xml.skip(xml);
    }
  }

  /** Translates the Wingdings ticks, crosses and boxes that forms use. */
  private static String symbol(String code) {
    return switch (code.toUpperCase(Locale.ROOT)) {
      case "F0FC" -> "\u2713";
      case "F0FB" -> "\u2717";
      case "F0FE" -> "\u2611";
      case "F0FD", "F078" -> "\u2612";
      case "F0A8", "F06F", "F071" -> "\u2610";
      default -> " ";
    };
  }

  private static String colour(String value) {
    return value.equals("auto") ? "" : value.toUpperCase(Locale.ROOT);
  }

  private static String value(XMLStreamReader xml) {
    return Xml.attribute(xml, "val");
  }

  private static boolean isOn(XMLStreamReader xml) {
    return !OFF.contains(value(xml));
  }
}
