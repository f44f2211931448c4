package org.candour.document.write.pdf;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Changes every text in a passage, such as to withhold words, and keeps its layout. Labels, notes
 * and nested passages are included. Charts and status tables become {@link PlainPassages}, and a
 * picture is kept as it is.
 */
public record PassageRewriter(UnaryOperator<String> change) {
  public List<Passage> rewrite(List<Passage> passages) {
    return passages.stream().flatMap(passage -> rewrite(passage).stream()).toList();
  }

  private List<Passage> rewrite(Passage passage) {
    return passage instanceof Passage.Bars
            || passage instanceof Passage.StatusTable
            || passage instanceof Passage.KeyFigures
        ? rewrite(PlainPassages.of(List.of(passage)))
        : List.of(structure(passage));
  }

  private Passage structure(Passage passage) {
    if (passage instanceof Passage.Panel panel) {
      return new Passage.Panel(
          text(panel.title()), text(panel.detail()), rewrite(panel.passages()));
    }
    if (passage instanceof Passage.Labelled labelled) {
      return new Passage.Labelled(
          text(labelled.heading()),
          text(labelled.detail()),
          labelled.rows().stream().map(this::row).toList());
    }
    if (passage instanceof Passage.Facts facts) {
      return new Passage.Facts(
          facts.facts().stream()
              .map(
                  fact ->
                      new Passage.Facts.Fact(text(fact.label()), text(fact.value()), fact.bold()))
              .toList());
    }
    if (passage instanceof Passage.Table table) {
      return table(table);
    }
    if (passage instanceof Passage.Items list) {
      return new Passage.Items(items(list.items()));
    }
    if (passage instanceof Passage.Points points) {
      return new Passage.Points(texts(points.texts()));
    }
    if (passage instanceof Passage.Numbered list) {
      return new Passage.Numbered(list.items().stream().map(this::runIn).toList());
    }
    return paragraph(passage);
  }

  private Passage paragraph(Passage passage) {
    if (passage instanceof Passage.Words words) {
      return new Passage.Words(text(words.text()));
    }
    if (passage instanceof Passage.Answer answer) {
      return new Passage.Answer(text(answer.question()), text(answer.text()));
    }
    if (passage instanceof Passage.Chapter chapter) {
      return new Passage.Chapter(text(chapter.text()), chapter.numbered());
    }
    if (passage instanceof Passage.Heading heading) {
      return new Passage.Heading(text(heading.text()));
    }
    if (passage instanceof Passage.Subheading subheading) {
      return new Passage.Subheading(text(subheading.text()));
    }
    if (passage instanceof Passage.Lead lead) {
      return new Passage.Lead(text(lead.text()));
    }
    if (passage instanceof Passage.Note note) {
      return new Passage.Note(text(note.text()));
    }
    if (passage instanceof Passage.Outcome outcome) {
      return new Passage.Outcome(text(outcome.text()));
    }
    if (passage instanceof Passage.Urgent urgent) {
      return new Passage.Urgent(text(urgent.text()));
    }
    if (passage instanceof Passage.Closing closing) {
      return new Passage.Closing(text(closing.text()));
    }
    if (passage instanceof Passage.Verdict verdict) {
      return new Passage.Verdict(text(verdict.text()), text(verdict.detail()));
    }
    if (passage instanceof Passage.ClosingNote note) {
      return new Passage.ClosingNote(runIn(note.text()));
    }
    if (passage instanceof Passage.RunIn runIn) {
      return runIn(runIn);
    }
    if (passage instanceof Passage.Picture || passage instanceof Passage.Contents) {
      return passage;
    }
    throw new IllegalArgumentException("Cannot rewrite " + passage.getClass().getSimpleName());
  }

  /** The parts are changed as one, because a sentence may run from one into the other. */
  private Passage.RunIn runIn(Passage.RunIn runIn) {
    String whole = text(runIn.plain());
    String opening = runIn.before() + runIn.bold();
    return whole.startsWith(opening)
        ? new Passage.RunIn(runIn.before(), runIn.bold(), whole.substring(opening.length()))
        : new Passage.RunIn("", whole);
  }

  private Passage.Labelled.Row row(Passage.Labelled.Row row) {
    return new Passage.Labelled.Row(
        text(row.label()), row.bold(), text(row.note()), row.urgent(), rewrite(row.passages()));
  }

  private Passage.Table table(Passage.Table table) {
    if (table.layout().columns().isEmpty()) {
      return new Passage.Table(
          text(table.name()),
          texts(table.heads()),
          table.rows().stream().map(this::texts).toList(),
          table.totalled());
    }
    return Passage.Table.of(
        text(table.name()),
        table.columns().stream()
            .map(
                column ->
                    new TableLayout.Column(
                        text(column.head()), column.percent(), column.rightAligned()))
            .toList(),
        table.layout().rows().stream()
            .map(
                row ->
                    new TableLayout.Row(row.kind(), row.cells().stream().map(this::cell).toList()))
            .toList());
  }

  private TableLayout.Cell cell(TableLayout.Cell cell) {
    return new TableLayout.Cell(text(cell.text()), text(cell.note()), cell.emphasis(), cell.part());
  }

  private List<Passage.Items.Item> items(List<Passage.Items.Item> items) {
    return items.stream()
        .map(
            item ->
                new Passage.Items.Item(item.number(), text(item.text()), items(item.children())))
        .toList();
  }

  private List<String> texts(List<String> texts) {
    return texts.stream().map(this::text).toList();
  }

  private String text(String text) {
    return text.isEmpty() ? text : change.apply(text);
  }
}
