package org.candour.document.write.pdf;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The style sheet of every paper, with the words in its pages' margins.
 *
 * @param header beside the marking on every page after the first
 * @param firstHeader the same for the first page; empty if that page names its sender
 * @param numbered false if the pages are numbered afterwards, because they are laid out in segments
 */
record PaperStyles(String header, String firstHeader, String footer, boolean numbered) {
  private static final String SHEET = read("/pdf/papers.css");
  private static final String BOOKLET = read("/pdf/booklet.css");
  private static final String PAGE_NUMBER = "\"Page \" counter(page) \" of \" counter(pages)";
  private static final Pattern POINTS = Pattern.compile("(\\d+(?:\\.\\d+)?)pt");

  /** About the width of a capital letter in the marking, in millimetres. */
  private static final int MARKING_LETTER = 2;

  private static String read(String path) {
    try (InputStream in = PaperStyles.class.getResourceAsStream(path)) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the styles of some of a booklet's pages, which all have this header. */
  static String ofBooklet(String header, BookletHtmlBuilder markup) {
    return new PaperStyles(header, header, "", false).css(markup) + BOOKLET;
  }

  /** Returns the same styles with smaller type and spacing, apart from in the pages' margins. */
  static String reduced(String styles, double scale) {
    return styles
        .lines()
        .map(
            line ->
                line.stripLeading().startsWith("@")
                    ? line
                    : POINTS
                        .matcher(line)
                        .replaceAll(
                            size ->
                                String.format(
                                    Locale.ROOT,
                                    "%.2fpt",
                                    Double.parseDouble(size.group(1)) * scale)))
        .collect(Collectors.joining("\n"));
  }

  /** Returns the styles for {@link BookletHtmlBuilder#document(String, String)}. */
  String css(BookletHtmlBuilder markup) {
    int marking = Math.min(ReportBlock.PAGE_WIDTH / 2, MARKING_LETTER * markup.marking().length());
    return SHEET
        .replace("{markingWidth}", marking + "mm")
        .replace("{headerWidth}", (ReportBlock.PAGE_WIDTH - marking) + "mm")
        .replace("{pageNumber}", numbered ? PAGE_NUMBER : "''")
        .replace("{header}", markup.cssString(header))
        .replace("{firstHeader}", markup.cssString(firstHeader))
        .replace("{footer}", markup.cssString(footer));
  }
}
