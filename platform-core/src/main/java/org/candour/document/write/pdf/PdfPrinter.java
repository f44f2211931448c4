package org.candour.document.write.pdf;

import com.openhtmltopdf.util.XRLog;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.candour.document.write.convert.OfficeConverter;
import org.candour.document.write.pdf.Booklet.Printed;

/**
 * Prints a booklet as one PDF. What the service writes itself is tagged text that a screen reader
 * reads; pages of attached files are pictures of them. The file is streamed as it is laid out, so
 * memory use does not grow with its length.
 */
public final class PdfPrinter {
  /** Held in a field, because a garbage-collected logger loses its level. */
  private static final Logger PDFBOX_LOGGER = Logger.getLogger("org.apache.pdfbox");

  static {
    PDFBOX_LOGGER.setLevel(Level.SEVERE); // it logs a font substitution for every page
    XRLog.listRegisteredLoggers().forEach(name -> XRLog.setLevel(name, Level.SEVERE));
    if (System.getProperty("pdfbox.fontcache")
        == null) { // otherwise it writes to the user's home directory
      System.setProperty("pdfbox.fontcache", System.getProperty("java.io.tmpdir", "."));
    }
  }

  private static final Typeface FACE = new Typeface();
  private final OtherScripts scripts = new OtherScripts(FACE);

  /** Thrown when a part needs more pages than are reserved for it. */
  public static final class PageOverflowException extends IOException {
    private static final long serialVersionUID = 1L;

    PageOverflowException(String part) {
      super("more pages than were kept for " + part);
    }
  }

  /**
   * How far printing has come.
   *
   * @param parts the number of finished parts
   * @param percent the share of all work that is done, weighted by the size of each part
   */
  public record Progress(int parts, int percent) {}

  /**
   * Prints a booklet and returns the pages of each part.
   *
   * @param converter converts attached Office files
   * @param progress called after every segment of a few dozen pages
   * @throws PageOverflowException if a part needs more pages than are reserved for it
   */
  public Printed print(
      Booklet booklet,
      Optional<OfficeConverter> converter,
      OutputStream out,
      Consumer<Progress> progress)
      throws IOException {
    try (Typeface.Fonts fonts = FACE.load();
        Attachments attachments = new Attachments(converter, scripts)) {
      BookletHtmlBuilder markup =
          new BookletHtmlBuilder(booklet.title(), booklet.marking(), scripts);
      return new PrintJob(markup, fonts, out).print(booklet, attachments, progress);
    }
  }

  /** Prints a single generated paper as tagged text, without a cover. */
  public void print(GeneratedPaper paper, OutputStream out) throws IOException {
    try (Typeface.Fonts fonts = FACE.load()) {
      new PrintJob(new BookletHtmlBuilder(paper.title(), paper.pageMarking(), scripts), fonts, out)
          .print(paper);
    }
  }

  /** Returns the characters of a text that this server's fonts cannot print. */
  public IntStream unprintable(String text) {
    return text.codePoints().allMatch(FACE::canRender)
        ? IntStream.empty()
        : scripts.lost(BookletHtmlBuilder.escape(text));
  }

  ReportPages paginate(GeneratedPaper paper) throws IOException {
    try (Typeface.Fonts fonts = FACE.load()) {
      return ReportPages.of(
          paper, new BookletHtmlBuilder(paper.title(), paper.pageMarking(), scripts), fonts);
    }
  }
}
