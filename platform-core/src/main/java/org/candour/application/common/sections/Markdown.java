package org.candour.application.common.sections;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes users' words as a report's Markdown, escaping only what would be read as structure. */
public final class Markdown {

  private static final Pattern LINE_WITHOUT_TABS = Pattern.compile("(?m)^[^\\t\\r\\n]++$");
  private static final Pattern BACKSLASH = Pattern.compile("\\\\(?=\\p{Punct})");

  /** The place to escape a line that looks like a heading, an item or a table's second line. */
  private static final Pattern STRUCTURE =
      Pattern.compile("^(?:(?=(?:#{1,6}|[-+*])\\s|[-|:\\s]++$)|\\d{1,9}(?=[.)]\\s))");

  /**
   * The place to escape a sign that Markdown reads as a mark but the editor does not offer, at the
   * start of a line or an item.
   */
  private static final Pattern OTHER_MARK =
      Pattern.compile("^\\h*+(?:(?:[-•◦▪]|\\d{1,9}[.)])\\h++)*+(?=(?:[+*#]|#{3,6}) )");

  private Markdown() {}

  /**
   * Returns what was typed into an editor, in which a line such as "+ 2 more" prints as it is. A
   * line that was already saved keeps its meaning, as does one that was pasted with tabs.
   */
  public static String fromEditor(String typed, String saved) {
    Set<String> savedLines = saved.lines().map(String::strip).collect(Collectors.toSet());
    return LINE_WITHOUT_TABS
        .matcher(typed)
        .replaceAll(
            line ->
                Matcher.quoteReplacement(
                    savedLines.contains(line.group().strip())
                        ? line.group()
                        : OTHER_MARK.matcher(line.group()).replaceFirst("$0\\\\")));
  }

  /** Returns paragraphs that print as these words. */
  public static String escape(String words) {
    return words
        .lines()
        .map(line -> STRUCTURE.matcher(inline(line)).replaceFirst("$0\\\\"))
        .collect(Collectors.joining("\n"));
  }

  /** Returns words under a subheading, which may be empty. */
  public static String headed(String subheading, String words) {
    return (subheading.isEmpty() ? "" : subheading(subheading) + "\n") + escape(words);
  }

  public static String subheading(String words) {
    return "## " + inline(words);
  }

  /** Returns a table whose first row holds its headings. Rows may differ in length. */
  public static String table(List<List<String>> rows) {
    int width = rows.stream().mapToInt(List::size).max().orElseThrow();
    List<String> heads = new ArrayList<>(rows.get(0));
    heads.addAll(Collections.nCopies(width - heads.size(), ""));
    List<String> lines =
        new ArrayList<>(List.of(row(heads), row(Collections.nCopies(width, "---"))));
    rows.stream().skip(1).map(Markdown::row).forEach(lines::add);
    return String.join("\n", lines);
  }

  private static String row(List<String> cells) {
    return cells.stream().map(Markdown::cell).collect(Collectors.joining(" | ", "| ", " |"));
  }

  /** Returns words on one line, where a bar does not end a table's cell. */
  private static String cell(String words) {
    return inline(words).replace("|", "\\|");
  }

  private static String inline(String words) {
    return BACKSLASH.matcher(words.strip().replace('\n', ' ')).replaceAll("$0$0");
  }
}
