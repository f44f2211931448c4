package org.candour.application.common.sections;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.candour.document.read.visible.SymbolFonts;
import org.candour.domain.form.TextInput;

/** Finds the lists and tables in what a word processor or spreadsheet pastes as bare text. */
final class EnteredText {

  /** Word puts a tab after a bullet, whose second level is the letter "o". */
  private static final Pattern BULLET =
      Pattern.compile("^(\\h*+)(?:[•◦▪\\uF0B7\\uF0A7]\\h*+|[o·\\uF076\\uF0D8]\\t\\h*+)(?=\\S)");

  /** A line whose only tab follows the number or bullet of a paragraph. */
  private static final Pattern MARKED =
      Pattern.compile(
          "\\h*+(?:o|[^\\p{L}\\p{N}\\s#]|\\d++\\.[\\d.]*+|\\(?(?:\\d++|[ivx]++|\\p{L})[.)]) *+\\t[^\\t]*+");

  private static final Pattern SYMBOL = Pattern.compile("[\\uF020-\\uF0FF]");

  /**
   * Bare text does not name its font. These are the usual signs of Wingdings, at codes where Symbol
   * has only card suits, parts of brackets and rare forms.
   */
  private static final Pattern WINGDINGS =
      Pattern.compile(
          "[\\uF04A\\uF076\\uF09F\\uF0A7\\uF0A8\\uF0D8\\uF0E0\\uF0E7-\\uF0EA\\uF0F0\\uF0FB-\\uF0FE]");

  private EnteredText() {}

  /** Plain text stays plain unless it has a table, which that format cannot hold. */
  static ReportText read(String typed, ReportText.Format format) {
    boolean plain = format == ReportText.Format.PLAIN;
    List<String> lines = TextInput.tabulated(typed).lines().toList();
    List<String> blocks = new ArrayList<>();
    int from = 0;
    int at = 0;
    while (at < lines.size()) {
      int end = endOfTable(lines, at);
      if (end > at) {
        blocks.add(markdown(lines.subList(from, at), plain));
        blocks.add(
            Markdown.table(
                lines.subList(at, end).stream()
                    .map(row -> Arrays.asList(symbols(row).split("\t", -1)))
                    .toList()));
        from = end;
      }
      at = Math.max(end, at + 1);
    }
    if (plain && blocks.isEmpty()) {
      return ReportText.plain(joined(lines));
    }
    blocks.add(markdown(lines.subList(from, lines.size()), plain));
    return ReportText.markdown(
        blocks.stream().filter(block -> !block.isEmpty()).collect(Collectors.joining("\n\n")));
  }

  /** A table is two or more lines with tabs that do more than indent or number them. */
  private static int endOfTable(List<String> lines, int start) {
    if (lines.get(start).isBlank() || MARKED.matcher(lines.get(start)).matches()) {
      return start;
    }
    int end = start;
    boolean columns = false;
    while (end < lines.size() && lines.get(end).contains("\t") && !lines.get(end).startsWith("|")) {
      columns |= lines.get(end).strip().contains("\t") && !MARKED.matcher(lines.get(end)).matches();
      end++;
    }
    return columns && end - start > 1 ? end : start;
  }

  private static String markdown(List<String> lines, boolean plain) {
    if (plain) {
      return PlainFormat.toMarkdown(joined(lines));
    }
    List<String> written = new ArrayList<>();
    boolean afterItem = false;
    for (String line : lines) {
      Matcher bullet = BULLET.matcher(line);
      boolean bulleted = bullet.find();
      boolean item = bulleted || MARKED.matcher(line).matches();
      if (afterItem && !item && !line.isBlank() && !line.startsWith(" ")) {
        // Markdown would read the next paragraph as more of the item.
        written.add("");
      }
      String indent = afterItem && line.startsWith("o\t") ? "    " : "";
      written.add(bulleted ? indent + bullet.group(1) + "- " + line.substring(bullet.end()) : line);
      afterItem = item;
    }
    return joined(written);
  }

  private static String joined(List<String> lines) {
    return TextInput.strip(symbols(String.join("\n", lines)).replace('\t', ' '));
  }

  private static String symbols(String text) {
    return SYMBOL.matcher(text).replaceAll(found -> Matcher.quoteReplacement(sign(found.group())));
  }

  /** A sign that could be either font's is kept, so that the author is asked to replace it. */
  private static String sign(String code) {
    String picture = SymbolFonts.convert(code, "Wingdings");
    if (WINGDINGS.matcher(code).matches()) {
      return picture;
    }
    String symbol = SymbolFonts.convert(code, "Symbol");
    return picture.equals(SymbolFonts.GAP) && !symbol.equals(SymbolFonts.GAP) ? symbol : code;
  }
}
