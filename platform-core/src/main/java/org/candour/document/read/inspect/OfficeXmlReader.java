package org.candour.document.read.inspect;

import java.io.ByteArrayInputStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.candour.document.read.office.ExcelText;

/**
 * Reads one XML part of an Office or OpenDocument file. Runs are joined, because editors split a
 * word wherever it was corrected, and the text is read both with and without its tracked changes.
 */
final class OfficeXmlReader {
  /** The elements that put their content somewhere other than the part's own location. */
  private static final Map<String, TextLocation> CONTAINERS =
      Map.of(
          "txbxContent", TextLocation.TEXT_BOX,
          "text-box", TextLocation.TEXT_BOX,
          "annotation", TextLocation.COMMENT,
          "note-body", TextLocation.FOOTNOTE,
          "tracked-changes", TextLocation.TRACKED_CHANGE,
          "header", TextLocation.HEADER,
          "footer", TextLocation.FOOTER);

  private static final Pattern PAGE_HEADER = Pattern.compile("(odd|even|first)(Header|Footer)");
  private static final Set<String> DELETED = Set.of("del", "moveFrom");
  private static final Set<String> INSERTED = Set.of("ins", "moveTo");
  private static final Set<String> FIELD_CODES = Set.of("instrText", "delInstrText");
  private static final Set<String> POSITIONS = Set.of("posOffset", "align");

  /** The elements that end a word. In a part that holds data, every element does. */
  private static final Set<String> BREAKS =
      Set.of(
          "p",
          "h",
          "br",
          "cr",
          "tab",
          "ptab",
          "s",
          "line-break",
          "noBreakHyphen",
          "si",
          "c",
          "v",
          "f",
          "author",
          "creator",
          "date",
          "title",
          "desc",
          "definedName",
          "comment",
          "text");

  /**
   * Fonts (Georgia), built-in styles (Strong), colours, positions and ids are not the author's
   * words.
   */
  private static final Pattern FORMATTING =
      Pattern.compile(
          "(rFonts|rFont|font|font-face|altName|family|panose1|sig|lsdException|rsid\\w*|srgbClr|color) .*"
              + "|.* (typeface|font.*|rsid\\w*|paraId|textId|color|fill|rgb|c?[xy]|ref|r)");

  /** Where the value of an attribute is said to be. Any other is read too. */
  private static final Map<String, TextLocation> ATTRIBUTES =
      Map.ofEntries(
          Map.entry("descr", TextLocation.ALT_TEXT),
          Map.entry("alt", TextLocation.ALT_TEXT),
          Map.entry("title", TextLocation.ALT_TEXT),
          Map.entry("docPr name", TextLocation.ALT_TEXT),
          Map.entry("cNvPr name", TextLocation.ALT_TEXT),
          Map.entry("frame name", TextLocation.ALT_TEXT),
          Map.entry("tblCaption val", TextLocation.ALT_TEXT),
          Map.entry("tblDescription val", TextLocation.ALT_TEXT),
          Map.entry("Target", TextLocation.LINK),
          Map.entry("href", TextLocation.LINK),
          Map.entry("instr", TextLocation.LINK),
          Map.entry("tooltip", TextLocation.LINK),
          Map.entry("hyperlink anchor", TextLocation.LINK),
          Map.entry("bookmarkStart name", TextLocation.BOOKMARK),
          Map.entry("bookmark name", TextLocation.BOOKMARK),
          Map.entry("bookmark-start name", TextLocation.BOOKMARK),
          Map.entry("definedName name", TextLocation.BOOKMARK),
          Map.entry("sheet name", TextLocation.BOOKMARK),
          Map.entry("table name", TextLocation.BOOKMARK),
          Map.entry("author", TextLocation.PROPERTIES),
          Map.entry("author name", TextLocation.PROPERTIES),
          Map.entry("cmAuthor name", TextLocation.PROPERTIES),
          Map.entry("userId", TextLocation.PROPERTIES),
          Map.entry("displayName", TextLocation.PROPERTIES),
          Map.entry("property name", TextLocation.PROPERTIES),
          Map.entry("absPath url", TextLocation.PROPERTIES),
          Map.entry("textpath string", TextLocation.TEXT_BOX),
          Map.entry("lvlText val", TextLocation.HIDDEN_DATA),
          Map.entry("docVar val", TextLocation.HIDDEN_DATA),
          Map.entry("string-value", TextLocation.HIDDEN_DATA),
          Map.entry("date-value", TextLocation.HIDDEN_DATA),
          Map.entry("s v", TextLocation.HIDDEN_DATA),
          Map.entry("alias val", TextLocation.FORM_FIELD),
          Map.entry("tag val", TextLocation.FORM_FIELD),
          Map.entry("default val", TextLocation.FORM_FIELD),
          Map.entry("listEntry val", TextLocation.FORM_FIELD),
          Map.entry("displayText", TextLocation.FORM_FIELD),
          Map.entry("fullDate", TextLocation.FORM_FIELD));

  private final TextInspector text;
  private final TextLocation part;
  private final TextBlock.Builder current = new TextBlock.Builder();
  private final TextBlock.Builder beforeChanges = new TextBlock.Builder();
  private final StringBuilder fieldCodes = new StringBuilder();
  private final Deque<Element> open = new ArrayDeque<>();
  private final Set<String> otherValues = new LinkedHashSet<>();
  private boolean hiddenRun;
  private boolean raisedRun;

  /** An open element, with what it inherits from those around it. */
  private record Element(
      String name, TextLocation location, boolean deleted, boolean inserted, boolean inParagraph) {}

  OfficeXmlReader(TextInspector text, TextLocation part) {
    this.text = text;
    this.part = part;
  }

  void read(byte[] content) throws XMLStreamException {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    factory.setProperty(XMLInputFactory.IS_COALESCING, true);
    XMLStreamReader xml = factory.createXMLStreamReader(new ByteArrayInputStream(content));
    open.push(new Element("", part, false, false, false));
    try {
      while (xml.hasNext()) {
        switch (xml.next()) {
          case XMLStreamConstants.START_ELEMENT -> start(xml);
          case XMLStreamConstants.END_ELEMENT -> end();
          case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA ->
              characters(ExcelText.unescape(xml.getText()));
          case XMLStreamConstants.COMMENT -> otherValues.add(xml.getText());
          case XMLStreamConstants.PROCESSING_INSTRUCTION -> otherValues.add(xml.getPIData());
          default -> {}
        }
      }
    } finally {
      xml.close();
      text.add(current.build());
      text.add(beforeChanges.build());
      text.add(TextLocation.LINK, decodeUrl(fieldCodes.toString()));
      otherValues.forEach(value -> text.add(TextBlock.ofStructure(value)));
    }
  }

  private void start(XMLStreamReader xml) {
    String name = xml.getLocalName();
    Element parent = open.element();
    open.push(
        new Element(
            name,
            CONTAINERS.getOrDefault(name, parent.location()),
            parent.deleted() || DELETED.contains(name),
            parent.inserted() || INSERTED.contains(name),
            parent.inParagraph() || Set.of("p", "h", "r").contains(name)));
    switch (name) {
      case "r" -> {
        hiddenRun = false;
        raisedRun = false;
      }
      case "vertAlign" -> raisedRun = "superscript".equals(xml.getAttributeValue(null, "val"));
      case "vanish" -> hiddenRun = !"0".equals(xml.getAttributeValue(null, "val"));
      case "fldChar" -> fieldCodes.append('\n');
      case "binData", "binary-data" -> text.addUnchecked(UncheckedKind.EMBEDDED_OBJECT);
      default -> {}
    }
    if (BREAKS.contains(name)) {
      separate();
    }
    readAttributes(xml, name);
  }

  private void readAttributes(XMLStreamReader xml, String element) {
    if (element.equals("Relationship") && xml.getAttributeValue(null, "TargetMode") == null) {
      return; // it names another part of the same file
    }
    for (int index = 0; index < xml.getAttributeCount(); index++) {
      String name = xml.getAttributeLocalName(index);
      TextLocation location = ATTRIBUTES.getOrDefault(element + " " + name, ATTRIBUTES.get(name));
      String value = ExcelText.unescape(xml.getAttributeValue(index));
      if (location != null) {
        text.add(location, location == TextLocation.LINK ? decodeUrl(value) : value);
      } else if (!FORMATTING.matcher(element + " " + name).matches()
          && !value.startsWith("http://schemas.")) {
        // a number format may put a backslash before each letter
        otherValues.add(name.equals("formatCode") ? value.replace("\\", "") : value);
      }
    }
  }

  private void end() {
    Element closed = open.pop();
    if (BREAKS.contains(closed.name()) || !closed.inParagraph()) {
      separate();
    }
  }

  private void separate() {
    current.endLine();
    beforeChanges.endLine();
  }

  private void characters(String piece) {
    Element element = open.element();
    if (raisedRun && piece.matches("\\d+")) { // a footnote number
      separate();
    }
    if (FIELD_CODES.contains(element.name())) {
      fieldCodes.append(piece);
    } else if (POSITIONS.contains(element.name())) {
      separate();
      otherValues.add(piece);
    } else if (PAGE_HEADER.matcher(element.name()).matches()) {
      text.add(
          element.name().endsWith("Header") ? TextLocation.HEADER : TextLocation.FOOTER,
          ExcelText.header(piece));
      otherValues.add(piece); // in "Tom&Anna", a letter of the name is taken for a code
    } else if (isIndentation(element, piece)) {
      return;
    } else if (element.deleted()) {
      beforeChanges.add(TextLocation.TRACKED_CHANGE, piece);
    } else if (element.inserted()) {
      current.add(TextLocation.TRACKED_CHANGE, piece);
    } else {
      current.add(hiddenRun ? TextLocation.HIDDEN_TEXT : element.location(), piece);
      beforeChanges.addContext(piece);
    }
  }

  private static boolean isIndentation(Element element, String piece) {
    return piece.isBlank() && piece.contains("\n") && !element.name().equals("t");
  }

  /** Decodes percent escapes, or returns the text unchanged if it has a stray percent sign. */
  static String decodeUrl(String url) {
    try {
      return URLDecoder.decode(url, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException notEncoded) {
      return url.replace("%20", " ");
    }
  }
}
