package org.candour.application.reviews.reports;

import java.util.ArrayList;
import java.util.List;
import org.candour.application.common.sections.ReportText;
import org.candour.document.write.pdf.Passage;
import org.candour.engine.reports.ReportStatus;

/** Lays out a version that was submitted before layout 5, in the words and order that it had. */
final class EarlierLayouts {
  private EarlierLayouts() {}

  static ReportBody compose(ReportStatus status, List<ReportSection> sections) {
    return new ReportBody(
        "",
        List.of(),
        sections.stream().map(section -> layOut(section, ReportLayout.isConcise(status))).toList());
  }

  private static ReportSection layOut(ReportSection section, boolean concise) {
    List<Passage> text = new ArrayList<>(section.content().passages());
    text.addAll(answers(section, concise));
    if (!section.recommendations().isEmpty()) {
      text.add(new Passage.Subheading("Recommendations"));
      text.add(section.numberedRecommendations());
    }
    List<Passage> printed = betweenTables(section, text);
    return section.laidOut(
        printed.isEmpty()
            ? List.of(new Passage.Words("Nothing has been recorded under this heading."))
            : printed,
        betweenTables(section, List.of()));
  }

  private static List<Passage> betweenTables(ReportSection section, List<Passage> text) {
    List<Passage> passages = new ArrayList<>(section.leadingTables());
    section.genogram().map(Passage.Picture::new).ifPresent(passages::add);
    passages.addAll(text);
    for (Passage.Table table : section.trailingTables()) {
      passages.add(new Passage.Answer(table.name(), ""));
      passages.add(table);
    }
    return passages;
  }

  /** A section's heading replaces its only question, unless other text comes between them. */
  private static List<Passage> answers(ReportSection section, boolean concise) {
    List<Passage> passages = new ArrayList<>();
    for (ReportQuestion question : section.questions()) {
      if (question.answer().isEmpty()) {
        continue;
      }
      if (!concise) {
        passages.add(new Passage.Answer(question.label(), question.answer()));
        continue;
      }
      if (section.questions().size() > 1 || !section.content().isEmpty()) {
        passages.add(new Passage.Subheading(question.label()));
      }
      passages.addAll(ReportText.markdown(question.answer()).passages());
    }
    return passages;
  }
}
