package org.candour.document.write.pdf;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Rewrites a report's own kinds of passage as paragraphs, headings, lists and tables, so that
 * nothing is lost where there is no {@link ReportStyle}.
 */
public final class PlainPassages {
  private PlainPassages() {}

  public static List<Passage> of(List<Passage> passages) {
    return passages.stream().flatMap(PlainPassages::of).toList();
  }

  static Stream<Passage> of(Passage passage) {
    if (passage instanceof Passage.Chapter chapter) {
      return Stream.of(new Passage.Heading(chapter.text()));
    }
    if (passage instanceof Passage.Lead lead) {
      return words(lead.text());
    }
    if (passage instanceof Passage.Note note) {
      return words(note.text());
    }
    if (passage instanceof Passage.Outcome outcome) {
      return words(outcome.text());
    }
    if (passage instanceof Passage.Urgent urgent) {
      return words(urgent.text());
    }
    if (passage instanceof Passage.Closing closing) {
      return words(closing.text());
    }
    if (passage instanceof Passage.Labelled labelled) {
      Stream<Passage> heading =
          labelled.heading().isEmpty()
              ? Stream.empty()
              : Stream.of(new Passage.Subheading(labelled.heading()));
      return Stream.concat(
          Stream.concat(heading, words(labelled.detail())),
          labelled.rows().stream().flatMap(PlainPassages::row));
    }
    if (passage instanceof Passage.Facts facts) {
      return facts.facts().stream().map(fact -> new Passage.Answer(fact.label(), fact.value()));
    }
    if (passage instanceof Passage.RunIn runIn) {
      return words(runIn.plain());
    }
    if (passage instanceof Passage.Verdict verdict) {
      return Stream.concat(words(verdict.text()), words(verdict.detail()));
    }
    if (passage instanceof Passage.ClosingNote note) {
      return of(note.text());
    }
    if (passage instanceof Passage.Numbered list) {
      return Stream.of(list.plain());
    }
    if (passage instanceof Passage.StatusTable table) {
      return table.groups().stream()
          .flatMap(
              group ->
                  Stream.of(
                      new Passage.Subheading(group.heading().plain()),
                      new Passage.Table(
                          group.heading().text(),
                          table.heads().subList(1, table.heads().size()),
                          group.rows().stream().map(Passage.StatusTable.Row::cells).toList())));
    }
    if (passage instanceof Passage.KeyFigures key) {
      return key.figures().stream()
          .flatMap(figure -> words(figure.value() + " " + figure.caption()));
    }
    if (passage instanceof Passage.Panel panel) {
      return Stream.concat(
          Stream.of(panel.title(), panel.detail()).flatMap(PlainPassages::words),
          of(panel.passages()).stream());
    }
    if (passage instanceof Passage.Bars chart) {
      List<List<String>> rows =
          chart.bars().stream().map(bar -> List.of(bar.label(), bar.text())).toList();
      return rows.isEmpty()
          ? Stream.empty()
          : Stream.of(new Passage.Table(chart.name(), List.of(chart.name(), "Number"), rows));
    }
    return passage instanceof Passage.Contents ? Stream.empty() : Stream.of(passage);
  }

  /** The label and its note become a question, which the row's first paragraph answers. */
  private static Stream<Passage> row(Passage.Labelled.Row row) {
    String note = row.note().replace("\n", "; ");
    String label =
        row.label().isEmpty() || note.isEmpty()
            ? row.label() + note
            : row.label() + " (" + note + ")";
    List<Passage> content = of(row.passages());
    if (label.isEmpty()) {
      return content.stream();
    }
    return !content.isEmpty() && content.get(0) instanceof Passage.Words first
        ? Stream.concat(
            Stream.of(new Passage.Answer(label, first.text())), content.stream().skip(1))
        : Stream.concat(Stream.of(new Passage.Subheading(label)), content.stream());
  }

  private static Stream<Passage> words(String text) {
    return text.isEmpty() ? Stream.empty() : Stream.of(new Passage.Words(text));
  }

  /** Returns every text in a passage, in reading order. */
  public static Stream<String> texts(Passage passage) {
    return of(passage).flatMap(PlainPassages::plainTexts);
  }

  private static Stream<String> plainTexts(Passage passage) {
    if (passage instanceof Passage.Answer answer) {
      return Stream.of(answer.question(), answer.text());
    }
    if (passage instanceof Passage.Table table) {
      List<String> all = new ArrayList<>(table.heads());
      table.rows().forEach(all::addAll);
      return all.stream();
    }
    if (passage instanceof Passage.Points points) {
      return points.texts().stream();
    }
    if (passage instanceof Passage.Items list) {
      return list.flattened().stream().map(Passage.Items.Item::numberAndText);
    }
    if (passage instanceof Passage.Subheading subheading) {
      return Stream.of(subheading.text());
    }
    if (passage instanceof Passage.Picture picture) {
      return Stream.of(picture.drawing().description());
    }
    return passage instanceof Passage.Heading heading
        ? Stream.of(heading.text())
        : Stream.of(((Passage.Words) passage).text());
  }
}
