package org.candour.application.reviews.publication;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URLEncoder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.common.PDMetadata;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.documentinterchange.logicalstructure.PDStructureElement;
import org.apache.pdfbox.pdmodel.documentinterchange.logicalstructure.PDStructureTreeRoot;
import org.apache.pdfbox.pdmodel.font.PDType1Font;
import org.apache.pdfbox.pdmodel.font.Standard14Fonts;
import org.apache.pdfbox.pdmodel.interactive.action.PDActionURI;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotationLink;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotationText;
import org.apache.pdfbox.pdmodel.interactive.documentnavigation.outline.PDDocumentOutline;
import org.apache.pdfbox.pdmodel.interactive.documentnavigation.outline.PDOutlineItem;
import org.apache.pdfbox.pdmodel.interactive.form.PDAcroForm;
import org.apache.pdfbox.pdmodel.interactive.form.PDTextField;
import org.apache.poi.wp.usermodel.HeaderFooterType;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.apache.poi.xwpf.usermodel.XWPFRun;
import org.candour.document.read.inspect.TextLocation;
import org.candour.document.read.text.SampleFiles;

/** Builds documents with a text planted in one place. */
final class PlantedDocuments {
  static final String PDF = "application/pdf";
  static final String WORD =
      "application/vnd.openxmlformats-officedocument.wordprocessingml.document";
  static final String EXCEL = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";
  static final String ODT = "application/vnd.oasis.opendocument.text";

  private PlantedDocuments() {}

  interface Planter {
    byte[] plant(String text) throws IOException;
  }

  interface Edit<D> {
    void apply(D document) throws IOException;
  }

  /** A place in a kind of file, and where the search should say that the text is. */
  record Place(String name, String type, TextLocation location, Planter planter) {
    @Override
    public String toString() {
      return name;
    }
  }

  static List<Place> places() {
    return List.of(
        inWord(
            "paragraph",
            TextLocation.BODY,
            t -> word(d -> d.createParagraph().createRun().setText(t))),
        inWord(
            "table",
            TextLocation.BODY,
            t -> word(d -> d.createTable().getRow(0).getCell(0).setText(t))),
        inWord(
            "a run for each letter",
            TextLocation.BODY,
            t ->
                paragraph(
                    t.chars()
                        .mapToObj(c -> run(Character.toString(c)))
                        .collect(Collectors.joining()))),
        inWord(
            "header",
            TextLocation.HEADER,
            t ->
                word(
                    d ->
                        d.createHeader(HeaderFooterType.FIRST)
                            .createParagraph()
                            .createRun()
                            .setText(t))),
        inWord(
            "footer",
            TextLocation.FOOTER,
            t ->
                word(
                    d ->
                        d.createFooter(HeaderFooterType.DEFAULT)
                            .createParagraph()
                            .createRun()
                            .setText(t))),
        inWord(
            "footnote",
            TextLocation.FOOTNOTE,
            t -> word(d -> d.createFootnote().createParagraph().createRun().setText(t))),
        inWord(
            "endnote",
            TextLocation.FOOTNOTE,
            t -> word(d -> d.createEndnote().createParagraph().createRun().setText(t))),
        inWord(
            "comment",
            TextLocation.COMMENT,
            t ->
                word(
                    d ->
                        d.createComments()
                            .createComment(BigInteger.ONE)
                            .createParagraph()
                            .createRun()
                            .setText(t))),
        inWord(
            "hidden text",
            TextLocation.HIDDEN_TEXT,
            t -> word(d -> hidden(d.createParagraph().createRun(), t))),
        inWord(
            "link",
            TextLocation.LINK,
            t -> word(d -> d.createParagraph().createHyperlinkRun(url(t)).setText("Source"))),
        inWord(
            "title property",
            TextLocation.PROPERTIES,
            t -> word(d -> d.getProperties().getCoreProperties().setTitle(t))),
        inWord(
            "custom property",
            TextLocation.PROPERTIES,
            t -> word(d -> d.getProperties().getCustomProperties().addProperty("Client", t))),
        inWord(
            "tracked deletion",
            TextLocation.TRACKED_CHANGE,
            t -> paragraph(deleted(t) + "<w:ins>" + run("Child A") + "</w:ins>")),
        inWord(
            "half-deleted word",
            TextLocation.TRACKED_CHANGE,
            t -> paragraph(run(t.substring(0, 2)) + deleted(t.substring(2)))),
        inWord(
            "tracked insertion",
            TextLocation.TRACKED_CHANGE,
            t -> paragraph("<w:ins>" + run(t) + "</w:ins>")),
        inWord(
            "text box",
            TextLocation.TEXT_BOX,
            t ->
                paragraph(
                    "<w:r><w:pict><w:txbxContent><w:p>"
                        + run(t)
                        + "</w:p></w:txbxContent></w:pict></w:r>")),
        inWord(
            "watermark",
            TextLocation.TEXT_BOX,
            t -> paragraph("<w:r><v:textpath string=\"" + t + "\"/></w:r>")),
        inWord(
            "alt text",
            TextLocation.ALT_TEXT,
            t -> paragraph("<w:r><wp:docPr id=\"1\" descr=\"" + t + "\"/></w:r>")),
        inWord(
            "bookmark",
            TextLocation.BOOKMARK,
            t -> paragraph("<w:bookmarkStart w:name=\"" + t.replace(' ', '_') + "\"/>")),
        inWord(
            "field code",
            TextLocation.LINK,
            t -> paragraph("<w:r><w:instrText>HYPERLINK " + url(t) + "</w:instrText></w:r>")),
        inWord(
            "any attribute",
            TextLocation.HIDDEN_DATA,
            t -> paragraph("<w:filter val=\"" + t + "\"/>")),
        inWord("XML comment", TextLocation.HIDDEN_DATA, t -> paragraph("<!-- " + t + " -->")),
        inWord(
            "before a footnote number",
            TextLocation.BODY,
            t ->
                paragraph(
                    run(t)
                        + "<w:r><w:rPr><w:vertAlign w:val='superscript'/></w:rPr><w:t>3</w:t></w:r>")),
        inPdf(
            "at an angle",
            TextLocation.BODY,
            t -> SampleFiles.pdf("BT /F 12 Tf .5 .87 -.87 .5 100 400 Tm " + shown(t) + " ET")),
        inPdf(
            "before a footnote number",
            TextLocation.BODY,
            t -> SampleFiles.pdf("BT /F 12 Tf 60 700 Td " + shown(t) + " /F 8 Tf 4 Ts (3) Tj ET")),
        inPdf(
            "a drawing that no page shows",
            TextLocation.HIDDEN_DATA,
            t ->
                SampleFiles.pdf(
                    "",
                    "",
                    "",
                    "",
                    SampleFiles.stream(
                        "/Subtype /Form /BBox [0 0 99 99] /Resources << /Font << /F 5 0 R >> >>",
                        "BT /F 12 Tf " + shown(t) + " ET"))),
        inPdf("page", TextLocation.BODY, t -> pdf(d -> write(d, t, 100, false))),
        inPdf("under a black box", TextLocation.BODY, t -> pdf(d -> write(d, t, 100, true))),
        inPdf("outside the page", TextLocation.BODY, t -> pdf(d -> write(d, t, -900, false))),
        inPdf("annotation", TextLocation.ANNOTATION, t -> pdf(d -> annotate(d, t))),
        inPdf("link", TextLocation.LINK, t -> pdf(d -> link(d, t))),
        inPdf("bookmark", TextLocation.BOOKMARK, t -> pdf(d -> bookmark(d, t))),
        inPdf("form field", TextLocation.FORM_FIELD, t -> pdf(d -> field(d, t))),
        inPdf("alt text", TextLocation.ALT_TEXT, t -> pdf(d -> describe(d, t))),
        inPdf(
            "properties",
            TextLocation.PROPERTIES,
            t -> pdf(d -> d.getDocumentInformation().setSubject(t))),
        inPdf("XMP metadata", TextLocation.PROPERTIES, t -> pdf(d -> metadata(d, t))),
        inPdf(
            "earlier version",
            TextLocation.EARLIER_VERSION,
            t -> blanked(pdf(d -> write(d, t, 100, false)))),
        new Place(
            "Excel cell",
            EXCEL,
            TextLocation.BODY,
            t -> workbook(w -> w.createSheet().createRow(0).createCell(0).setCellValue(t))),
        new Place(
            "OpenDocument comment",
            ODT,
            TextLocation.COMMENT,
            t ->
                zip(
                    "content.xml",
                    "<document><p><annotation><p>" + t + "</p></annotation></p></document>")),
        new Place(
            "plain text",
            "text/plain",
            TextLocation.BODY,
            t -> t.getBytes(StandardCharsets.UTF_16)));
  }

  private static String shown(String text) {
    return "<" + HexFormat.of().formatHex(text.getBytes(Charset.forName("windows-1252"))) + "> Tj";
  }

  private static Place inWord(String name, TextLocation location, Planter planter) {
    return new Place("Word " + name, WORD, location, planter);
  }

  private static Place inPdf(String name, TextLocation location, Planter planter) {
    return new Place("PDF " + name, PDF, location, planter);
  }

  static byte[] word(Edit<XWPFDocument> edit) throws IOException {
    try (XWPFDocument document = new XWPFDocument()) {
      document.createParagraph().createRun().setText("Child A was known to three agencies.");
      edit.apply(document);
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      document.write(out);
      return out.toByteArray();
    }
  }

  static byte[] workbook(Edit<XSSFWorkbook> edit) throws IOException {
    try (XSSFWorkbook workbook = new XSSFWorkbook()) {
      edit.apply(workbook);
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      workbook.write(out);
      return out.toByteArray();
    }
  }

  private static void hidden(XWPFRun run, String text) {
    run.setVanish(true);
    run.setText(text);
  }

  private static String url(String text) {
    return "https://files.example.org/"
        + URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  private static String run(String text) {
    return "<w:r><w:t xml:space=\"preserve\">" + text + "</w:t></w:r>";
  }

  private static String deleted(String text) {
    return "<w:del><w:r><w:delText>" + text + "</w:delText></w:r></w:del>";
  }

  private static byte[] paragraph(String content) throws IOException {
    return zip(
        "word/document.xml",
        "<w:document xmlns:w='w' xmlns:wp='wp' xmlns:v='v'><w:body><w:p>"
            + content
            + "</w:p></w:body></w:document>");
  }

  static byte[] zip(String name, String content) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(out)) {
      zip.putNextEntry(new ZipEntry(name));
      zip.write(content.getBytes(StandardCharsets.UTF_8));
    }
    return out.toByteArray();
  }

  static byte[] pdf(Edit<PDDocument> edit) throws IOException {
    try (PDDocument document = new PDDocument()) {
      document.addPage(new PDPage());
      edit.apply(document);
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      document.save(out);
      return out.toByteArray();
    }
  }

  static void write(PDDocument document, String text, int x, boolean covered) throws IOException {
    try (PDPageContentStream page = new PDPageContentStream(document, document.getPage(0))) {
      page.beginText();
      page.setFont(new PDType1Font(Standard14Fonts.FontName.HELVETICA), 12);
      page.newLineAtOffset(x, 700);
      page.showText(text);
      page.endText();
      if (covered) {
        page.addRect(x, 690, 400, 30);
        page.fill();
      }
    }
  }

  /** Appends a version whose page is empty, as an editor does when it saves changes. */
  private static byte[] blanked(byte[] original) throws IOException {
    try (PDDocument document = Loader.loadPDF(original)) {
      COSDictionary page = document.getPage(0).getCOSObject();
      page.removeItem(COSName.CONTENTS);
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      document.saveIncremental(out, Set.of(page));
      return out.toByteArray();
    }
  }

  private static void annotate(PDDocument document, String text) {
    PDAnnotationText note = new PDAnnotationText();
    note.setRectangle(new PDRectangle(20, 20));
    note.setContents(text);
    document.getPage(0).setAnnotations(List.of(note));
  }

  private static void link(PDDocument document, String text) {
    PDActionURI action = new PDActionURI();
    action.setURI(url(text));
    PDAnnotationLink link = new PDAnnotationLink();
    link.setAction(action);
    document.getPage(0).setAnnotations(List.of(link));
  }

  private static void bookmark(PDDocument document, String text) {
    PDOutlineItem item = new PDOutlineItem();
    item.setTitle(text);
    PDDocumentOutline outline = new PDDocumentOutline();
    outline.addLast(item);
    document.getDocumentCatalog().setDocumentOutline(outline);
  }

  private static void field(PDDocument document, String text) {
    PDAcroForm form = new PDAcroForm(document);
    PDTextField field = new PDTextField(form);
    field.getCOSObject().setString(COSName.V, text);
    form.setFields(List.of(field));
    document.getDocumentCatalog().setAcroForm(form);
  }

  private static void describe(PDDocument document, String text) {
    PDStructureTreeRoot root = new PDStructureTreeRoot();
    PDStructureElement figure = new PDStructureElement("Figure", root);
    figure.setAlternateDescription(text);
    root.appendKid(figure);
    document.getDocumentCatalog().setStructureTreeRoot(root);
  }

  private static void metadata(PDDocument document, String text) throws IOException {
    byte[] xmp = ("<xmpmeta><li>" + text + "</li></xmpmeta>").getBytes(StandardCharsets.UTF_8);
    document
        .getDocumentCatalog()
        .setMetadata(new PDMetadata(document, new ByteArrayInputStream(xmp)));
  }
}
