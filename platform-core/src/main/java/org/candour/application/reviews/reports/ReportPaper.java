package org.candour.application.reviews.reports;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.document.pdf.GeneratedPaper;
import org.candour.document.pdf.Letterhead;
import org.candour.document.pdf.Passage;
import org.candour.domain.time.LondonTime;

/** Lays a report out for Word and PDF. */
final class ReportPaper {

  private static final String MARKING = "OFFICIAL-SENSITIVE";

  private ReportPaper() {}

  static GeneratedPaper of(ReportView report, Letterhead letterhead) {
    List<Passage> passages = new ArrayList<>();
    passages.add(
        new Passage.Words("For the " + report.template().recipient() + "\n" + status(report)));
    for (ReportSection section : report.sections()) {
      passages.add(new Passage.Heading(section.heading()));
      passages.addAll(section.leadingTables());
      section.genogram().map(Passage.Picture::new).ifPresent(passages::add);
      for (ReportText.Paragraph paragraph : ReportText.paragraphs(section.text())) {
        passages.add(
            paragraph.subheading().isEmpty()
                ? new Passage.Words(paragraph.body())
                : new Passage.Answer(paragraph.subheading(), paragraph.body()));
      }
      passages.addAll(section.trailingTables());
      if (section.isEmpty()) {
        passages.add(new Passage.Words("Nothing has been recorded under this heading."));
      }
    }
    boolean signed = report.signOff().isPresent();
    if (signed) {
      passages.add(new Passage.Answer("Sign-off", status(report)));
    }
    String name = report.template().name();
    return new GeneratedPaper(
        name + ": " + report.caseView().reference(),
        signed ? MARKING : MARKING + " - DRAFT",
        passages,
        DocumentNames.of(report.caseView(), report.review(), name + (signed ? "" : " (draft)")),
        Optional.of(letterhead),
        List.of());
  }

  private static String status(ReportView report) {
    return report
        .signOff()
        .map(
            act ->
                "Signed off by "
                    + act.name()
                    + ", "
                    + act.role()
                    + ", on "
                    + LondonTime.format(LondonTime.dayOf(act.at()))
                    + ".")
        .orElse("Draft. The chair has not signed off this report.");
  }
}
