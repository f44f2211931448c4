package org.candour.document.write.pdf;

import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.velocity.VelocityContext;
import org.apache.velocity.app.VelocityEngine;
import org.apache.velocity.app.event.EventCartridge;
import org.apache.velocity.app.event.ReferenceInsertionEventHandler;
import org.candour.document.ControlCharacters;

/**
 * Writes a paper as an editable Word document (.docx): A4, British English, with real headings,
 * lists and tables, the protective marking in the header and the page number in the footer.
 */
public final class DocxWriter {
  /** The media type of a .docx file. */
  public static final String TYPE =
      "application/vnd.openxmlformats-officedocument.wordprocessingml.document";

  private static final String FOLDER = "word/";
  private static final String BODY = "word/document.xml";
  private static final String REPORT_BODY = "report/document.xml";

  /**
   * The templates of the package's parts. The content types part must come first, and the numbering
   * after the document that uses it.
   */
  private static final List<String> PARTS =
      List.of(
          "[Content_Types].xml",
          "_rels/.rels",
          "docProps/core.xml",
          BODY,
          "word/_rels/document.xml.rels",
          "word/styles.xml",
          "word/numbering.xml",
          "word/settings.xml",
          "word/header.xml",
          "word/first-header.xml",
          "word/footer.xml",
          "word/first-footer.xml");

  /** The width between the margins, in twentieths of a point. */
  private static final int TEXT_WIDTH = 9866;

  /** A fixed timestamp, so that the same paper always gives the same bytes. */
  private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(1980, 1, 1, 0, 0);

  private final VelocityEngine templates = new VelocityEngine(settings());

  private static Properties settings() {
    Properties set = new Properties();
    set.setProperty("resource.loaders", "class");
    set.setProperty(
        "resource.loader.class.class",
        "org.apache.velocity.runtime.resource.loader.ClasspathResourceLoader");
    set.setProperty("resource.loader.class.cache", "true");
    set.setProperty("runtime.strict_mode.enable", "true");
    set.setProperty("runtime.strict_math", "true");
    set.setProperty("runtime.deprecation.warn", "false"); // when on, it warns that it is on
    set.setProperty("parser.space_gobbling", "structured");
    return set;
  }

  /**
   * A paragraph, table or image in the template model.
   *
   * @param style the style id, or the name of a table
   * @param lines the lines of a paragraph
   * @param rows the cells of a table, header row first; empty for a paragraph
   * @param image the image, if the piece is one
   */
  public record Piece(
      String style,
      List<String> lines,
      List<List<List<String>>> rows,
      Optional<Image> image,
      List<WordLists.Entry> items) {

    Piece(String style, List<String> lines, List<List<List<String>>> rows, Optional<Image> image) {
      this(style, lines, rows, image, List.of());
    }

    public boolean hasHeads() {
      return table().hasHeads();
    }

    public boolean isDense() {
      return !isBlank() && ColumnWidths.isDense(table());
    }

    public boolean fitsOnPage(List<List<String>> row) {
      return FittedTables.staysOnOnePage(texts(row));
    }

    private Passage.Table table() {
      return new Passage.Table(
          style, texts(rows.get(0)), rows.stream().skip(1).map(Piece::texts).toList());
    }

    private static List<String> texts(List<List<String>> row) {
      return row.stream().map(cell -> String.join("\n", cell)).toList();
    }

    /** Whether it is a table to fill in, whose rows need room and may run over a page. */
    public boolean isBlank() {
      int labels = rows.get(0).size() > 1 ? 1 : 0;
      return rows.size() > 1
          && rows.stream()
              .skip(1)
              .flatMap(row -> row.stream().skip(labels))
              .allMatch(List::isEmpty);
    }

    /** Returns the width of each column. In a table to fill in, longer headings get more. */
    public List<Integer> widths() {
      return ColumnWidths.of(
              isBlank() ? new Passage.Table(style, texts(rows.get(0)), List.of()) : table())
          .stream()
          .map(percent -> TEXT_WIDTH * percent / 100)
          .toList();
    }
  }

  /** An image in the template model, with its printed size in English Metric Units. */
  public record Image(int id, String name, String description, long width, long height) {

    private static final int UNITS_PER_MILLIMETRE = 36_000;

    static Image of(Logo logo) {
      return new Image(
          1, "logo", "Logo", units(logo.widthInMillimetres()), units(logo.heightInMillimetres()));
    }

    static Image of(int id, Passage.Picture picture) {
      return new Image(
          id,
          "picture" + id,
          picture.drawing().description(),
          units(picture.widthInMillimetres()),
          units(picture.heightInMillimetres()));
    }

    private static long units(double millimetres) {
      return Math.round(millimetres * UNITS_PER_MILLIMETRE);
    }
  }

  /** Writes the document and leaves the stream open. */
  public void write(GeneratedPaper paper, OutputStream out) throws IOException {
    VelocityContext context = new VelocityContext();
    context.put("paper", paper);
    Map<Image, byte[]> images = new LinkedHashMap<>();
    WordLists lists = new WordLists();
    context.put("lists", lists);
    boolean report = paper.isReport();
    context.put("plain", !report);
    if (report) {
      context.put("report", new WordReport(paper, images));
    } else {
      context.put("pieces", pieces(paper, images, lists));
    }
    context.put("images", List.copyOf(images.keySet()));
    ReferenceInsertionEventHandler plain =
        (templateContext, reference, value) ->
            value instanceof String text ? BookletHtmlBuilder.escape(text) : value;
    EventCartridge handlers = new EventCartridge();
    handlers.addReferenceInsertionEventHandler(plain);
    handlers.attachToContext(context);
    ZipOutputStream zip = new ZipOutputStream(out, StandardCharsets.UTF_8);
    Writer text = new OutputStreamWriter(zip, StandardCharsets.UTF_8);
    for (String part : PARTS) {
      ZipEntry entry = new ZipEntry(part);
      entry.setTimeLocal(ENTRY_TIME);
      zip.putNextEntry(entry);
      templates
          .getTemplate(FOLDER + (report && part.equals(BODY) ? REPORT_BODY : part), "UTF-8")
          .merge(context, text);
      text.flush();
      zip.closeEntry();
    }
    for (Map.Entry<Image, byte[]> image : images.entrySet()) {
      ZipEntry entry = new ZipEntry("word/media/" + image.getKey().name() + ".png");
      entry.setTimeLocal(ENTRY_TIME);
      zip.putNextEntry(entry);
      zip.write(image.getValue());
      zip.closeEntry();
    }
    zip.finish();
  }

  /** Returns the body of the document, and adds the PNG of each image in it to {@code images}. */
  private static List<Piece> pieces(
      GeneratedPaper paper, Map<Image, byte[]> images, WordLists lists) {
    List<Piece> pieces = new ArrayList<>();
    BiConsumer<Image, byte[]> addImage =
        (image, png) -> {
          images.put(image, png);
          pieces.add(new Piece("", List.of(), List.of(), Optional.of(image)));
        };
    paper
        .letterhead()
        .flatMap(Letterhead::logo)
        .ifPresent(logo -> addImage.accept(Image.of(logo), logo.png()));
    paper
        .letterhead()
        .ifPresent(
            letterhead -> {
              pieces.add(paragraph("Sender", letterhead.organisation()));
              pieces.add(paragraph("SenderContact", letterhead.contactLine()));
            });
    paper.addressBlock().forEach(text -> pieces.add(paragraph("Normal", text)));
    pieces.add(paragraph(paper.isLetter() ? "Subject" : "Heading1", paper.title()));
    if (!paper.styleOrPlain().subtitle().isEmpty()) {
      pieces.add(paragraph("Subtitle", paper.styleOrPlain().subtitle()));
    }
    for (Passage passage : PlainPassages.of(paper.passages())) {
      if (passage instanceof Passage.Words words) {
        pieces.add(paragraph("Normal", words.text()));
      } else if (passage instanceof Passage.Heading heading) {
        pieces.add(paragraph("Heading2", heading.text()));
      } else if (passage instanceof Passage.Answer answer) {
        pieces.add(paragraph("Heading3", answer.question()));
        pieces.add(paragraph("Normal", answer.text()));
      } else if (passage instanceof Passage.Subheading subheading) {
        pieces.add(paragraph("Heading3", subheading.text()));
      } else if (passage instanceof Passage.Items list) {
        pieces.add(
            new Piece("ListParagraph", List.of(), List.of(), Optional.empty(), lists.add(list)));
      } else if (passage instanceof Passage.Points points) {
        points.texts().forEach(point -> pieces.add(paragraph("ListBullet", point)));
      } else if (passage instanceof Passage.Table table) {
        pieces.add(table(table));
      } else if (passage instanceof Passage.Picture picture) {
        addImage.accept(Image.of(images.size() + 1, picture), picture.drawing().toPng());
      }
    }
    return pieces;
  }

  private static Piece paragraph(String style, String text) {
    return new Piece(style, lines(text), List.of(), Optional.empty());
  }

  private static Piece table(Passage.Table table) {
    return new Piece(
        table.name(),
        List.of(),
        Stream.concat(Stream.of(table.heads()), table.rows().stream())
            .map(row -> row.stream().map(DocxWriter::lines).toList())
            .toList(),
        Optional.empty());
  }

  static List<String> lines(String text) {
    return ControlCharacters.toWhitespace(text).lines().toList();
  }
}
