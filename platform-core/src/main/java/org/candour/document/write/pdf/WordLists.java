package org.candour.document.write.pdf;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The numbering of a Word document's lists, defined so that Word shows the numbers as typed. */
public final class WordLists {
  private static final Pattern COUNTED = Pattern.compile("(.*?)([1-9]\\d{0,3}|[a-zA-Z])([.)]?)");

  /** The first id belongs to the style of plain bullets. */
  private static final int FIRST_ID = 2;

  private static final int INDENT = 425;

  private final List<Numbering> numberings = new ArrayList<>();

  /** A run of items that Word counts from {@code start}, and labels by {@code pattern}. */
  public record Numbering(int id, int depth, String format, String pattern, int start) {
    public int indent() {
      return INDENT * (depth + 1);
    }

    private boolean follows(Numbering last) {
      return format.equals(last.format)
          && pattern.equals(last.pattern)
          && (format.equals("bullet") || start == last.start + 1);
    }
  }

  /** The paragraph of one item. */
  public record Entry(int numbering, int depth, String text) {
    public List<String> lines() {
      return DocxWriter.lines(text);
    }
  }

  /** Returns a list's paragraphs, and adds the numberings that they refer to. */
  public List<Entry> add(Passage.Items list) {
    List<Entry> entries = new ArrayList<>();
    add(list.items(), 0, entries);
    return entries;
  }

  private void add(List<Passage.Items.Item> items, int depth, List<Entry> entries) {
    Numbering last = null;
    int id = 0;
    for (Passage.Items.Item item : items) {
      Numbering own = startingAt(item, depth);
      if (last == null || !own.follows(last)) {
        numberings.add(own);
        id = own.id();
      }
      last = own;
      entries.add(new Entry(id, depth, item.text()));
      add(item.children(), Math.min(depth + 1, ListHtml.MAX_DEPTH), entries);
    }
  }

  private Numbering startingAt(Passage.Items.Item item, int depth) {
    int id = FIRST_ID + numberings.size();
    Matcher number = COUNTED.matcher(item.number());
    if (!number.matches()) {
      return new Numbering(
          id,
          depth,
          item.isNumbered() ? "decimal" : "bullet",
          item.isNumbered() ? item.number() : "•",
          1);
    }
    String pattern = number.group(1) + "%" + (depth + 1) + number.group(3);
    char first = number.group(2).charAt(0);
    return Character.isDigit(first)
        ? new Numbering(id, depth, "decimal", pattern, Integer.parseInt(number.group(2)))
        : new Numbering(
            id,
            depth,
            Character.isUpperCase(first) ? "upperLetter" : "lowerLetter",
            pattern,
            Character.toLowerCase(first) - 'a' + 1);
  }

  public List<Numbering> numberings() {
    return List.copyOf(numberings);
  }
}
