package org.candour.application.meetings.minutes;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.Passage.Labelled.Row;
import org.candour.document.write.pdf.PlainPassages;

/** Lists the lines of a part of the minutes that the record has changed since they were sent. */
public final class MinutesCorrection {
  private MinutesCorrection() {}

  /** Returns the changed lines under their labels, or nothing if the reader can see no change. */
  public static List<Passage> of(MinutesPart part) {
    if (part.now().isEmpty()) {
      return List.of();
    }
    Map<String, List<String>> sent = linesByLabel(part.passages());
    Map<String, List<String>> now = linesByLabel(part.now());
    List<Row> rows = new ArrayList<>();
    for (String label :
        Stream.concat(sent.keySet().stream(), now.keySet().stream()).distinct().toList()) {
      List<String> before = sent.getOrDefault(label, List.of());
      List<String> after = now.getOrDefault(label, List.of());
      List<Passage> changes = changes(without(before, after), without(after, before));
      if (!changes.isEmpty()) {
        rows.add(new Row(label, true, "", changes));
      }
    }
    return ItemPassages.labelled(rows);
  }

  /** Only a single pair of lines is known to be one line, before and after its correction. */
  private static List<Passage> changes(List<String> removed, List<String> added) {
    boolean replaced = removed.size() == 1 && added.size() == 1;
    return Stream.concat(
            removed.stream().map((replaced ? "Was: " : "Removed: ")::concat),
            added.stream().map((replaced ? "Now: " : "Added: ")::concat))
        .<Passage>map(Passage.Words::new)
        .toList();
  }

  private static List<String> without(List<String> lines, List<String> others) {
    List<String> rest = new ArrayList<>(lines);
    others.forEach(rest::remove);
    return rest;
  }

  private static Map<String, List<String>> linesByLabel(List<Passage> passages) {
    Map<String, List<String>> lines = new LinkedHashMap<>();
    passages.forEach(passage -> collect("", passage, lines));
    return lines;
  }

  private static void collect(String label, Passage passage, Map<String, List<String>> lines) {
    if (passage instanceof Passage.Panel panel) {
      add(label, Stream.of(panel.title(), panel.detail()), lines);
      panel.passages().forEach(inner -> collect(label, inner, lines));
    } else if (passage instanceof Passage.Labelled labelled) {
      add(label, Stream.of(labelled.heading(), labelled.detail()), lines);
      for (Row row : labelled.rows()) {
        add(row.label(), Stream.of(row.note()), lines);
        row.passages().forEach(inner -> collect(row.label(), inner, lines));
      }
    } else if (passage instanceof Passage.Table table) {
      add(table.name(), table.rows().stream().map(cells -> String.join(" · ", cells)), lines);
    } else if (passage instanceof Passage.Answer answer) {
      add(answer.question(), Stream.of(answer.text()), lines);
    } else {
      add(label, PlainPassages.texts(passage), lines);
    }
  }

  private static void add(String label, Stream<String> texts, Map<String, List<String>> lines) {
    texts
        .flatMap(String::lines)
        .filter(line -> !line.isBlank())
        .forEach(lines.computeIfAbsent(label, any -> new ArrayList<>())::add);
  }
}
