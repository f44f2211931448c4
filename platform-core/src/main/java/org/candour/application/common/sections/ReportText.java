package org.candour.application.common.sections;

import java.util.List;
import java.util.regex.Pattern;
import org.candour.document.pdf.Passage;
import org.candour.domain.form.TextInput;

/**
 * The plain-text format of a section: a blank line ends a paragraph, which may have a subheading.
 */
public final class ReportText {

  private static final Pattern BLANK_LINE = Pattern.compile("\\n\\s*\\n");
  private static final int MAX_SUBHEADING_LENGTH = 200;

  private ReportText() {}

  /** A paragraph. Its subheading is empty if it has none. */
  public record Paragraph(String subheading, String body) {

    public Passage toPassage() {
      return subheading.isEmpty() ? new Passage.Words(body) : new Passage.Answer(subheading, body);
    }
  }

  public static List<Paragraph> paragraphs(String text) {
    return BLANK_LINE
        .splitAsStream(text)
        .map(String::strip)
        .filter(part -> !part.isEmpty())
        .map(ReportText::paragraph)
        .toList();
  }

  private static Paragraph paragraph(String text) {
    int end = text.indexOf('\n');
    String first = end < 0 ? "" : text.substring(0, end).strip();
    return isSubheading(first)
        ? new Paragraph(first, text.substring(end + 1))
        : new Paragraph("", text);
  }

  /** Returns a label as a line that is read as a subheading. */
  public static String subheading(String label) {
    return isSubheading(label) ? label : label + ":";
  }

  private static boolean isSubheading(String line) {
    return line.length() <= MAX_SUBHEADING_LENGTH && (line.endsWith("?") || line.endsWith(":"));
  }

  /** Browsers send each line break as two characters. */
  public static String normalise(String text) {
    return TextInput.strip(text.replace("\r\n", "\n"));
  }
}
