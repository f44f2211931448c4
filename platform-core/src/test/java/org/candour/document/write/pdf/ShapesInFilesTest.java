package org.candour.document.write.pdf;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.document.read.text.HiddenKind.COVERED;
import static org.candour.document.read.text.HiddenKind.CROPPED_PICTURE;
import static org.candour.document.read.text.HiddenKind.INVISIBLE;
import static org.candour.document.read.text.HiddenKind.UNUSED_TEXT;
import static org.candour.document.read.text.SampleFiles.SECRET;
import static org.candour.document.write.pdf.PrintedFile.attached;

import java.awt.Color;
import java.awt.Rectangle;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.imageio.ImageIO;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.cos.COSObjectKey;
import org.apache.pdfbox.cos.COSStream;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.common.PDStream;
import org.apache.pdfbox.pdmodel.graphics.image.PDImageXObject;
import org.apache.poi.common.usermodel.PictureType;
import org.apache.poi.ooxml.POIXMLDocument;
import org.apache.poi.sl.usermodel.PictureData;
import org.apache.poi.ss.usermodel.Workbook;
import org.apache.poi.wp.usermodel.HeaderFooterType;
import org.apache.poi.xslf.usermodel.XMLSlideShow;
import org.apache.poi.xslf.usermodel.XSLFAutoShape;
import org.apache.poi.xslf.usermodel.XSLFSlide;
import org.apache.poi.xssf.usermodel.XSSFDrawing;
import org.apache.poi.xssf.usermodel.XSSFSheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.apache.poi.xwpf.usermodel.XWPFPicture;
import org.apache.poi.xwpf.usermodel.XWPFRun;
import org.candour.document.read.text.HiddenKind;
import org.candour.document.read.upload.UploadReader;
import org.candour.document.worker.FileContent;
import org.candour.document.write.convert.LibreOffice;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTR;

/** Shapes in front of and behind text and pictures, as the real LibreOffice lays them out. */
@Tag("installed")
class ShapesInFilesTest {
  private static final int EMU = 12_700;
  private static final String BLACK = solid("000000");
  private static final String NAVY = solid("1F3864");
  private static final String GRADIENT =
      "<a:gradFill><a:gsLst><a:gs pos='0'><a:srgbClr val='1F3864'/></a:gs><a:gs pos='100000'>"
          + "<a:srgbClr val='4472C4'/></a:gs></a:gsLst><a:lin ang='5400000'/></a:gradFill>";

  private interface Edit {
    void apply(XWPFDocument document) throws Exception;
  }

  @Test
  void a_shape_over_a_picture_is_found_in_every_format() throws Exception {
    byte[] word = screenshot(BLACK, 0);
    for (byte[] file :
        List.of(
            word,
            slide(60),
            workbook(1, false),
            LibreOffice.save(word, "docx", "MS Word 2007 XML", "rtf"),
            LibreOffice.save(word, "docx", "MS Word 2007 XML", "odt"),
            LibreOffice.save(slide(60), "pptx", "Impress MS PowerPoint 2007 XML", "odp"),
            LibreOffice.save(workbook(1, false), "xlsx", "Calc MS Excel 2007 XML", "ods"))) {
      assertThat(guessed(file)).containsExactly(COVERED);
      assertThat(scanned(file)).containsExactly(COVERED);
    }
    assertThat(guessed(word(ShapesInFilesTest::picture))).isEmpty();
    assertThat(guessed(slide(300))).isEmpty();
  }

  @Test
  void a_shape_of_any_colour_counts_over_a_picture_and_not_beside_it() throws Exception {
    assertThat(scanned(screenshot(NAVY, 0))).containsExactly(COVERED);
    assertThat(scanned(screenshot(BLACK, 300))).isEmpty();
    assertThat(scanned(workbook(12, false))).isEmpty();
    assertThat(scanned(workbook(1, true))).as("outside the print area").containsExactly(COVERED);
  }

  @Test
  void a_designed_cover_hides_nothing_and_is_printed_whole() throws Exception {
    byte[] cover = cover();

    assertThat(guessed(cover)).containsExactly(COVERED);
    assertThat(scanned(cover)).isEmpty();
    PrintedFile pack = PrintedFile.of(LibreOffice.converter(), attached(cover));
    assertThat(pack.place().remarks()).isEmpty();
    assertThat(pack.text()).contains("Annual report", "Learning review");
  }

  @Test
  void words_that_a_shape_hides_are_still_found() throws Exception {
    assertThat(scanned(word(it -> shape(it, BLACK, false, 0, 0, "")))).containsExactly(COVERED);
    assertThat(scanned(word(it -> shape(it, GRADIENT, false, 0, 0, "")))).containsExactly(COVERED);
    assertThat(scanned(word(it -> shape(it, BLACK, true, 0, 0, "")))).containsExactly(COVERED);
    String tooLong = "Annual report ".repeat(30) + "Foxglove";
    assertThat(scanned(word(it -> shape(it, NAVY, false, 0, 200, tooLong))))
        .containsAnyOf(COVERED, INVISIBLE);
  }

  @Test
  void a_harmless_shape_excuses_nothing_else() throws Exception {
    byte[] file =
        word(
            document -> {
              shape(document, NAVY, true, 0, 200, "");
              white(document, "Foxglove");
              document
                  .createHeader(HeaderFooterType.FIRST)
                  .createParagraph()
                  .createRun()
                  .setText("Draft for the police");
              document.getDocument().getBody().getSectPr().unsetTitlePg();
            });

    assertThat(scanned(file)).containsExactlyInAnyOrder(INVISIBLE, UNUSED_TEXT);
  }

  @Test
  void the_guess_stands_if_the_converter_fails(@TempDir Path folder) throws Exception {
    UploadReader reader = new UploadReader("tests", LibreOffice.script(folder, "exit 1", 30));

    assertThat(reader.hiddenContent(FileContent.of(screenshot(BLACK, 300)), "").kinds())
        .containsExactly(COVERED);
  }

  @Test
  void a_copy_keeps_a_picture_without_its_covered_or_cropped_part() throws Exception {
    byte[] cropped =
        word(it -> picture(it).getCTPicture().getBlipFill().addNewSrcRect().setL(60_000));
    assertThat(guessed(cropped)).containsExactly(CROPPED_PICTURE);
    assertThat(CROPPED_PICTURE.needsCopy()).isTrue();

    for (byte[] file : List.of(cropped, screenshot(BLACK, 0), screenshot(GRADIENT, 0))) {
      List<BufferedImage> stored =
          pictures(PrintedFile.of(LibreOffice.converter(), attached(file)).pdf);

      assertThat(stored).anyMatch(picture -> has(picture, Color.GREEN));
      assertThat(stored).noneMatch(picture -> has(picture, Color.RED));
    }
  }

  @Test
  void other_formats_keep_a_cover_and_lose_what_is_under_a_shape() throws Exception {
    String richText =
        "{\\rtf1{\\colortbl;\\red255\\green255\\blue255;}{\\shp{\\*\\shpinst\\shpleft0\\shptop0"
            + "\\shpright3000\\shpbottom800\\shpwr3\\shpfblwtxt1{\\sp{\\sn shapeType}{\\sv 1}}"
            + "{\\sp{\\sn fillColor}{\\sv 6567967}}{\\sp{\\sn fBehindDocument}{\\sv 1}}}}\\cf1 Report\\par}";
    assertThat(scanned(richText.getBytes(UTF_8))).isEmpty();
    assertThat(scanned(LibreOffice.save(cover(), "docx", "MS Word 2007 XML", "odt"))).isEmpty();
    byte[] word = screenshot(BLACK, 0);
    PrintedFile pack =
        PrintedFile.of(
            LibreOffice.converter(),
            attached(slide(60)),
            attached(workbook(1, false)),
            attached(LibreOffice.save(word, "docx", "MS Word 2007 XML", "rtf")),
            attached(LibreOffice.save(word, "docx", "MS Word 2007 XML", "odt")));

    assertThat(pack.places).allMatch(place -> place.remarks().isEmpty());
    assertThat(pictures(pack.pdf)).filteredOn(picture -> has(picture, Color.GREEN)).hasSize(4);
    assertThat(pictures(pack.pdf)).noneMatch(picture -> has(picture, Color.RED));
  }

  @Test
  void a_shape_that_is_not_printed_still_covers_a_picture() throws Exception {
    XSSFWorkbook workbook = new XSSFWorkbook(new ByteArrayInputStream(workbook(1, false)));
    workbook
        .getSheetAt(0)
        .getDrawingPatriarch()
        .getCTDrawing()
        .getTwoCellAnchorArray(1)
        .getClientData()
        .setFPrintsWithSheet(false);
    byte[] unprinted =
        """
        <office:document xmlns:office='%1$soffice:1.0' xmlns:text='%1$stext:1.0'
          xmlns:style='%1$sstyle:1.0' xmlns:draw='%1$sdrawing:1.0' xmlns:svg='%1$ssvg-compatible:1.0'
          office:version='1.2' office:mimetype='application/vnd.oasis.opendocument.text'>
        <office:automatic-styles><style:style style:name='B' style:family='graphic'
          style:parent-style-name='Frame'><style:graphic-properties draw:fill='solid'
          draw:fill-color='#000000' style:print-content='false' style:wrap='run-through'
          style:vertical-pos='from-top' style:horizontal-pos='from-left'/></style:style>
        </office:automatic-styles><office:body><office:text><text:p>
        <draw:frame draw:style-name='B' text:anchor-type='paragraph' draw:z-index='1' svg:x='0pt'
          svg:y='0pt' svg:width='150pt' svg:height='40pt'><draw:text-box><text:p/></draw:text-box>
        </draw:frame><draw:frame text:anchor-type='as-char' draw:z-index='0' svg:width='200pt'
          svg:height='100pt'><draw:image><office:binary-data>%2$s</office:binary-data></draw:image>
        </draw:frame></text:p></office:text></office:body></office:document>
        """
            .formatted(
                "urn:oasis:names:tc:opendocument:xmlns:", Base64.getEncoder().encodeToString(png()))
            .getBytes(UTF_8);
    for (byte[] file :
        List.of(
            bytes(workbook),
            LibreOffice.save(unprinted, "fodt", "OpenDocument Text Flat XML", "odt"))) {
      assertThat(scanned(file)).containsExactly(COVERED);
      assertThat(pictures(PrintedFile.of(LibreOffice.converter(), attached(file)).pdf))
          .noneMatch(picture -> has(picture, Color.RED));
    }
  }

  @Test
  void a_pattern_covers_words() throws Exception {
    String pattern =
        "<a:pattFill prst='pct80'><a:fgClr><a:srgbClr val='000000'/></a:fgClr><a:bgClr><a:srgbClr val='808080'/></a:bgClr></a:pattFill>";

    assertThat(scanned(word(it -> shape(it, pattern, false, 0, 0, "")))).containsExactly(COVERED);
  }

  private static byte[] cover() throws Exception {
    return word(
        document -> {
          shape(document, NAVY, false, 0, 200, "Annual report");
          shape(document, NAVY, false, 0, 400, "");
          document.createParagraph().setSpacingAfter(600);
          document.createParagraph();
          shape(document, NAVY, true, 0, 0, "");
          white(document, "Learning review");
        });
  }

  private static Set<HiddenKind> guessed(byte[] file) throws Exception {
    return new UploadReader("tests", Optional.empty())
        .hiddenContent(FileContent.of(file), "")
        .kinds();
  }

  private static Set<HiddenKind> scanned(byte[] file) throws Exception {
    return LibreOffice.reader().hiddenContent(FileContent.of(file), "").kinds();
  }

  private static List<BufferedImage> pictures(byte[] pdf) throws IOException {
    List<BufferedImage> pictures = new ArrayList<>();
    try (PDDocument document = Loader.loadPDF(pdf)) {
      for (COSObjectKey key : List.copyOf(document.getDocument().getXrefTable().keySet())) {
        if (document.getDocument().getObjectFromPool(key).getObject() instanceof COSStream stream
            && stream.containsKey(COSName.WIDTH)) {
          pictures.add(new PDImageXObject(new PDStream(stream), null).getImage());
        }
      }
    }
    return pictures;
  }

  private static boolean has(BufferedImage picture, Color colour) {
    int width = picture.getWidth();
    return Arrays.stream(picture.getRGB(0, 0, width, picture.getHeight(), null, 0, width))
        .anyMatch(rgb -> (rgb & 0xC0C0C0) == (colour.getRGB() & 0xC0C0C0));
  }

  /** Returns a green picture, in which a red patch near the top left corner stands for a name. */
  private static byte[] png() throws IOException {
    BufferedImage picture = new BufferedImage(200, 100, BufferedImage.TYPE_INT_RGB);
    for (int x = 0; x < 200; x++) {
      for (int y = 0; y < 100; y++) {
        boolean name = x > 20 && x < 80 && y > 15 && y < 30;
        picture.setRGB(x, y, (name ? Color.RED : Color.GREEN).getRGB());
      }
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ImageIO.write(picture, "png", out);
    return out.toByteArray();
  }

  private static byte[] bytes(POIXMLDocument document) throws IOException {
    try (document) {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      document.write(out);
      return out.toByteArray();
    }
  }

  private static byte[] word(Edit edit) throws Exception {
    XWPFDocument document = new XWPFDocument();
    document.createParagraph().createRun().setText(SECRET + " ");
    edit.apply(document);
    return bytes(document);
  }

  private static byte[] screenshot(String fill, int leftOfShape) throws Exception {
    return word(
        document -> {
          picture(document);
          shape(document, fill, false, leftOfShape, 5, "");
        });
  }

  private static XWPFPicture picture(XWPFDocument document) throws Exception {
    return document
        .createParagraph()
        .createRun()
        .addPicture(new ByteArrayInputStream(png()), PictureType.PNG, "", 200 * EMU, 100 * EMU);
  }

  private static void white(XWPFDocument document, String words) {
    XWPFRun run = document.getLastParagraph().createRun();
    run.setColor("FFFFFF");
    run.setText(words);
  }

  private static String solid(String colour) {
    return "<a:solidFill><a:srgbClr val='" + colour + "'/></a:solidFill>";
  }

  /** Anchors a rectangle of 150 by 40 points to the last paragraph. Its title is white. */
  private static void shape(
      XWPFDocument document, String fill, boolean behind, int left, int top, String title)
      throws Exception {
    String box =
        "<wps:txbx><w:txbxContent><w:p><w:r><w:rPr><w:color w:val='FFFFFF'/></w:rPr><w:t>"
            + title
            + "</w:t></w:r></w:p></w:txbxContent></wps:txbx>";
    String xml =
        """
        <xml-fragment xmlns:w='%1$swordprocessingml/2006/main' xmlns:a='%1$sdrawingml/2006/main'
          xmlns:wp='%1$sdrawingml/2006/wordprocessingDrawing' xmlns:wps='%2$s'>
        <w:drawing><wp:anchor simplePos='0' relativeHeight='5' behindDoc='%3$d' locked='0'
          layoutInCell='1' allowOverlap='1'><wp:simplePos x='0' y='0'/>
        <wp:positionH relativeFrom='column'><wp:posOffset>%4$d</wp:posOffset></wp:positionH>
        <wp:positionV relativeFrom='paragraph'><wp:posOffset>%5$d</wp:posOffset></wp:positionV>
        <wp:extent cx='1905000' cy='508000'/><wp:wrapNone/><wp:docPr id='%5$d' name='Shape %5$d'/>
        <a:graphic><a:graphicData uri='%2$s'><wps:wsp><wps:cNvSpPr/><wps:spPr>
        <a:xfrm><a:off x='0' y='0'/><a:ext cx='1905000' cy='508000'/></a:xfrm>
        <a:prstGeom prst='rect'><a:avLst/></a:prstGeom>%6$s</wps:spPr>%7$s<wps:bodyPr/></wps:wsp>
        </a:graphicData></a:graphic></wp:anchor></w:drawing></xml-fragment>
        """
            .formatted(
                "http://schemas.openxmlformats.org/",
                "http://schemas.microsoft.com/office/word/2010/wordprocessingShape",
                behind ? 1 : 0,
                left * EMU,
                top * EMU,
                fill,
                title.isEmpty() ? "" : box);
    document.getLastParagraph().createRun().getCTR().set(CTR.Factory.parse(xml));
  }

  private static byte[] slide(int topOfShape) throws IOException {
    XMLSlideShow show = new XMLSlideShow();
    XSLFSlide slide = show.createSlide();
    slide
        .createPicture(show.addPicture(png(), PictureData.PictureType.PNG))
        .setAnchor(new Rectangle(50, 50, 200, 100));
    XSLFAutoShape box = slide.createAutoShape();
    box.setAnchor(new Rectangle(60, topOfShape, 100, 30));
    box.setFillColor(Color.BLACK);
    return bytes(show);
  }

  private static byte[] workbook(int rowOfShape, boolean printsOneCell) throws IOException {
    XSSFWorkbook workbook = new XSSFWorkbook();
    XSSFSheet sheet = workbook.createSheet("Visits");
    sheet.createRow(0).createCell(0).setCellValue("Date");
    XSSFDrawing drawing = sheet.createDrawingPatriarch();
    drawing.createPicture(
        drawing.createAnchor(0, 0, 0, 0, 2, 1, 6, 8),
        workbook.addPicture(png(), Workbook.PICTURE_TYPE_PNG));
    drawing
        .createSimpleShape(drawing.createAnchor(0, 0, 0, 0, 2, rowOfShape, 4, rowOfShape + 3))
        .setFillColor(0, 0, 0);
    if (printsOneCell) {
      workbook.setPrintArea(0, "$A$1:$A$1");
    }
    return bytes(workbook);
  }
}
