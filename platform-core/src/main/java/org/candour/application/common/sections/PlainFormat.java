package org.candour.application.common.sections;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.document.write.pdf.Passage;

/**
 * The format of release 1.0.0. A blank line ends a paragraph, whose first line is a subheading if
 * it ends in a colon or a question mark.
 */
final class PlainFormat {

  private static final Pattern BLANK_LINE = Pattern.compile("\\n\\s*\\n");
  private static final int MAX_SUBHEADING_LENGTH = 200;

  private PlainFormat() {}

  static List<Passage> read(String text) {
    return BLANK_LINE
        .splitAsStream(text)
        .map(String::strip)
        .filter(part -> !part.isEmpty())
        .map(PlainFormat::paragraph)
        .toList();
  }

  private static Passage paragraph(String text) {
    int end = text.indexOf('\n');
    String first = end < 0 ? "" : text.substring(0, end).strip();
    return isSubheading(first)
        ? new Passage.Answer(first, text.substring(end + 1))
        : new Passage.Words(text);
  }

  static String subheading(String label) {
    return isSubheading(label) ? label : label + ":";
  }

  private static boolean isSubheading(String line) {
    return line.length() <= MAX_SUBHEADING_LENGTH && (line.endsWith("?") || line.endsWith(":"));
  }

  static String toMarkdown(String text) {
    return read(text).stream()
        .map(
            passage ->
                passage instanceof Passage.Answer answer
                    ? Markdown.headed(answer.question(), answer.text())
                    : Markdown.escape(((Passage.Words) passage).text()))
        .collect(Collectors.joining("\n\n"));
  }

  /** Cells are separated by tabs, so a table that is sent back is a table again. */
  static String fromMarkdown(String markdown) {
    StringBuilder text = new StringBuilder();
    String gap = "";
    for (Passage passage : MarkdownReader.read(markdown)) {
      text.append(gap).append(lines(passage).collect(Collectors.joining("\n")));
      gap = passage instanceof Passage.Subheading ? "\n" : "\n\n";
    }
    return text.toString();
  }

  private static Stream<String> lines(Passage passage) {
    if (passage instanceof Passage.Subheading heading) {
      return Stream.of(subheading(heading.text()));
    }
    if (passage instanceof Passage.Items list) {
      return lines(list.items(), "");
    }
    if (passage instanceof Passage.Table table) {
      return Stream.concat(Stream.of(table.heads()), table.rows().stream())
          .map(row -> String.join("\t", row));
    }
    return Stream.of(((Passage.Words) passage).text());
  }

  private static Stream<String> lines(List<Passage.Items.Item> items, String indent) {
    return items.stream()
        .flatMap(
            item ->
                Stream.concat(
                    Stream.of(indent + (item.isNumbered() ? "" : "• ") + item.numberAndText()),
                    lines(item.children(), indent + "  ")));
  }
}
