package org.candour.application.cases.returns;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.candour.document.write.pdf.FittedTables;
import org.candour.document.write.pdf.Passage;

/**
 * Lays out an answer that may hold tables from a Word return. A table is stored as rows between
 * pipes, with a row of dashes after the first. Nothing else in an answer is markup.
 */
public final class AnswerPassages {
  private static final Pattern PIPE = Pattern.compile("(?<!\\\\)\\|");

  private AnswerPassages() {}

  /** Returns a question and its answer for printing. */
  public static List<Passage> of(String question, String text) {
    List<Passage> passages = new ArrayList<>(FittedTables.in(of(text)));
    if (passages.get(0) instanceof Passage.Words words) {
      passages.set(0, new Passage.Answer(question, words.text()));
    } else {
      passages.add(0, new Passage.Answer(question, ""));
    }
    return passages;
  }

  /** Returns an answer's words and tables in order. */
  public static List<Passage> of(String text) {
    List<String> lines = text.lines().toList();
    List<Passage> passages = new ArrayList<>();
    int taken = 0;
    for (int at = 0; at + 1 < lines.size(); at = Math.max(at + 1, taken)) {
      List<String> heads = cells(lines.get(at));
      if (!heads.isEmpty()
          && cells(lines.get(at + 1)).equals(Collections.nCopies(heads.size(), "---"))) {
        List<List<String>> rows =
            lines.subList(at + 2, lines.size()).stream()
                .map(AnswerPassages::cells)
                .takeWhile(row -> row.size() == heads.size())
                .toList();
        addWords(lines.subList(taken, at), passages);
        passages.add(new Passage.Table("", heads, rows));
        taken = at + 2 + rows.size();
      }
    }
    if (passages.isEmpty()) {
      return List.of(new Passage.Words(text));
    }
    addWords(lines.subList(taken, lines.size()), passages);
    return passages;
  }

  private static void addWords(List<String> lines, List<Passage> passages) {
    String words = String.join("\n", lines).strip();
    if (!words.isEmpty()) {
      passages.add(new Passage.Words(words));
    }
  }

  /** Returns no cells for a line that is not a row. */
  private static List<String> cells(String line) {
    String row = line.strip();
    return row.length() < 2 || !row.startsWith("|") || !row.endsWith("|")
        ? List.of()
        : Arrays.stream(PIPE.split(row.substring(1, row.length() - 1), -1))
            .map(cell -> cell.strip().replace("\\|", "|"))
            .toList();
  }
}
