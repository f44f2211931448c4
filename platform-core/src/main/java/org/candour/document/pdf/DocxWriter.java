package org.candour.document.pdf;

import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.velocity.VelocityContext;
import org.apache.velocity.app.VelocityEngine;
import org.apache.velocity.app.event.EventCartridge;
import org.apache.velocity.app.event.ReferenceInsertionEventHandler;

/**
 * Writes a paper as an editable Word document (.docx): A4, British English, with real headings,
 * lists and tables, the protective marking in the header and the page number in the footer.
 */
public final class DocxWriter {
  /** The media type of a .docx file. */
  public static final String TYPE =
      "application/vnd.openxmlformats-officedocument.wordprocessingml.document";

  private static final String FOLDER = "word/";

  /** The templates of the package's parts. The content types part must come first. */
  private static final List<String> PARTS =
      List.of(
          "[Content_Types].xml",
          "_rels/.rels",
          "docProps/core.xml",
          "word/document.xml",
          "word/_rels/document.xml.rels",
          "word/styles.xml",
          "word/numbering.xml",
          "word/settings.xml",
          "word/header.xml",
          "word/footer.xml");

  /** The width between the margins, in twentieths of a point. */
  private static final int TEXT_WIDTH = 9638;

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
    set.setProperty("parser.space_gobbling", "structured");
    return set;
  }

  /**
   * A paragraph or table in the template model.
   *
   * @param style the style id, or the name of a table
   * @param lines the lines of a paragraph
   * @param rows the cells of a table, header row first; empty for a paragraph
   */
  public record Piece(String style, List<String> lines, List<List<List<String>>> rows) {
    /** Returns the width of each column. */
    public int width() {
      return TEXT_WIDTH / rows.get(0).size();
    }
  }

  /** The printed size of the logo in the template model, in English Metric Units. */
  public record LogoSize(long width, long height) {

    private static final int UNITS_PER_MILLIMETRE = 36_000;

    static LogoSize of(Logo logo) {
      return new LogoSize(
          Math.round(logo.widthInMillimetres() * UNITS_PER_MILLIMETRE),
          Math.round(logo.heightInMillimetres() * UNITS_PER_MILLIMETRE));
    }
  }

  /** Writes the document and leaves the stream open. */
  public void write(GeneratedPaper paper, OutputStream out) throws IOException {
    VelocityContext context = new VelocityContext();
    context.put("paper", paper);
    context.put("pieces", pieces(paper));
    Optional<Logo> logo = paper.letterhead().flatMap(Letterhead::logo);
    context.put("logos", logo.map(LogoSize::of).stream().toList());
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
      templates.getTemplate(FOLDER + part, "UTF-8").merge(context, text);
      text.flush();
      zip.closeEntry();
    }
    if (logo.isPresent()) {
      ZipEntry entry = new ZipEntry("word/media/logo.png");
      entry.setTimeLocal(ENTRY_TIME);
      zip.putNextEntry(entry);
      zip.write(logo.get().png());
      zip.closeEntry();
    }
    zip.finish();
  }

  private static List<Piece> pieces(GeneratedPaper paper) {
    List<Piece> pieces = new ArrayList<>();
    paper
        .letterhead()
        .ifPresent(
            letterhead -> {
              pieces.add(paragraph("Sender", letterhead.organisation()));
              pieces.add(paragraph("SenderContact", String.join("\n", letterhead.contact())));
            });
    paper.addressBlock().forEach(text -> pieces.add(paragraph("Normal", text)));
    pieces.add(paragraph(paper.isLetter() ? "Subject" : "Heading1", paper.title()));
    for (Passage passage : paper.says()) {
      if (passage instanceof Passage.Words words) {
        pieces.add(paragraph("Normal", words.text()));
      } else if (passage instanceof Passage.Heading heading) {
        pieces.add(paragraph("Heading2", heading.text()));
      } else if (passage instanceof Passage.Answer answer) {
        pieces.add(paragraph("Heading3", answer.question()));
        pieces.add(paragraph("Normal", answer.text()));
      } else if (passage instanceof Passage.Points points) {
        points.texts().forEach(point -> pieces.add(paragraph("ListBullet", point)));
      } else if (passage instanceof Passage.Table table) {
        pieces.add(table(table));
      }
    }
    return pieces;
  }

  private static Piece paragraph(String style, String text) {
    return new Piece(style, lines(text), List.of());
  }

  private static Piece table(Passage.Table table) {
    return new Piece(
        table.name(),
        List.of(),
        Stream.concat(Stream.of(table.heads()), table.rows().stream())
            .map(row -> row.stream().map(DocxWriter::lines).toList())
            .toList());
  }

  private static List<String> lines(String text) {
    return LineBreaks.normalize(text).lines().toList();
  }
}
