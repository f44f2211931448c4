package org.candour.application.reviews.reports;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.pathway.ReportTemplate;

/**
 * Sets narrative beside its questions. A question that agencies answer is a subheading, and the
 * margin names each agency.
 *
 * @param heading the heading above it, which no label repeats
 * @param soleQuestion whether the heading stands for the only question under it
 */
record NarrativeLayout(ReportMaterial material, String heading, boolean soleQuestion) {

  static NarrativeLayout onPageOne(ReportMaterial material) {
    return new NarrativeLayout(material, "", false);
  }

  static NarrativeLayout under(ReportMaterial material, ReportTemplate.Section section) {
    return new NarrativeLayout(
        material,
        section.name(),
        material.isPlain() && section.answers().size() == 1 && section.shows().isEmpty());
  }

  List<Passage> passages(List<NarrativePart> parts) {
    List<Passage> passages = new ArrayList<>();
    List<Passage.Labelled.Row> rows = new ArrayList<>();
    // A section that says only how people are being kept safe is already headed so.
    boolean onlySafety =
        !heading.isEmpty()
            && parts.stream()
                .flatMap(part -> part.question().stream())
                .allMatch(question -> material.means(question, Meaning.PRESENT_SAFETY));
    for (List<NarrativePart> run : runs(parts)) {
      NarrativePart first = run.get(0);
      String label = onlySafety || soleQuestion ? "" : label(first);
      if (first.isLoose()) {
        for (NarrativePart part : run) {
          Optional<Passage.Labelled.Row> row = besideMargin(part);
          row.ifPresent(rows::add);
          if (row.isEmpty()) {
            flush(rows, passages);
            passages.addAll(acrossPage(part));
          }
        }
      } else if (!label.isEmpty() && run.stream().anyMatch(part -> !part.agency().isEmpty())) {
        flush(rows, passages);
        passages.add(new Passage.Subheading(label));
        passages.add(new Passage.Labelled(run.stream().map(part -> row("", part)).toList()));
      } else {
        for (int index = 0; index < run.size(); index++) {
          rows.add(row(index == 0 ? label : "", run.get(index)));
        }
      }
    }
    flush(rows, passages);
    return passages;
  }

  /**
   * Sets the author's subheading and mark in the margin, like any label. A table needs the whole
   * width.
   */
  private Optional<Passage.Labelled.Row> besideMargin(NarrativePart part) {
    List<Passage> passages = part.passages();
    if (!material.isPlain() || passages.stream().anyMatch(Passage.Table.class::isInstance)) {
      return Optional.empty();
    }
    if (passages.size() > 1 && passages.get(0) instanceof Passage.Subheading subheading) {
      return Optional.of(
          new Passage.Labelled.Row(
              subheading.text(), true, part.note(), passages.subList(1, passages.size())));
    }
    return part.note().isEmpty() ? Optional.empty() : Optional.of(row("", part));
  }

  /** With no margin, the mark goes above the words. */
  private static List<Passage> acrossPage(NarrativePart part) {
    List<Passage> passages = new ArrayList<>(part.passages());
    if (!part.note().isEmpty()) {
      passages.add(
          passages.get(0) instanceof Passage.Subheading ? 1 : 0, new Passage.Note(part.note()));
    }
    return passages;
  }

  /** Groups neighbours that have the same label. */
  private List<List<NarrativePart>> runs(List<NarrativePart> parts) {
    List<List<NarrativePart>> runs = new ArrayList<>();
    for (int index = 0; index < parts.size(); index++) {
      NarrativePart part = parts.get(index);
      if (index == 0
          || part.isLoose() != parts.get(index - 1).isLoose()
          || !label(part).equals(label(parts.get(index - 1)))) {
        runs.add(new ArrayList<>());
      }
      runs.get(runs.size() - 1).add(part);
    }
    return runs;
  }

  private String label(NarrativePart part) {
    return part.question()
        .map(material.layout()::label)
        .filter(label -> !label.replaceFirst("\\?$", "").equalsIgnoreCase(heading))
        .orElse("");
  }

  private Passage.Labelled.Row row(String label, NarrativePart part) {
    if (!part.agency().isEmpty()) {
      return new Passage.Labelled.Row(part.agency(), true, part.note(), part.passages());
    }
    boolean fixed = part.question().filter(question -> !question.label().equals(label)).isPresent();
    return new Passage.Labelled.Row(label, fixed, part.note(), part.passages());
  }

  private static void flush(List<Passage.Labelled.Row> rows, List<Passage> passages) {
    if (!rows.isEmpty()) {
      passages.add(new Passage.Labelled(rows));
      rows.clear();
    }
  }
}
