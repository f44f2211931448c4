package org.candour.application.reviews.reports;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.sections.ReportText;
import org.candour.application.common.sections.SectionedDocument;
import org.candour.document.write.pdf.FittedTables;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.Letterhead;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.ReportStyle;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.time.LondonTime;
import org.candour.engine.reports.ReportStatus;

/** Lays a report out for Word and PDF. */
final class ReportPaper {

  private static final String UNCHECKED =
      "Text copied into it has not been checked, and may be out of date.";

  private ReportPaper() {}

  static GeneratedPaper of(ReportView report, Letterhead letterhead) {
    return of(report, report.template().name(), letterhead);
  }

  /** Lays out a signed version, with its number in the name of the file. */
  static GeneratedPaper ofVersion(ReportView report, int version, Letterhead letterhead) {
    return of(report, report.template().name() + " version " + version, letterhead);
  }

  private static GeneratedPaper of(ReportView report, String fileName, Letterhead letterhead) {
    if (!report.status().hasSummaryPage()) {
      return inEarlierLayout(report, fileName, letterhead);
    }
    List<Passage> passages = new ArrayList<>(report.opening().passages());
    if (!report.unchecked().sections().isEmpty() && isLatest(report)) {
      passages.add(new Passage.Note(UNCHECKED));
    }
    for (PrintedSection printed : PrintedSection.of(report.sections())) {
      if (!printed.isLeftOut()) {
        passages.add(new Passage.Heading(printed.heading()));
        passages.addAll(printed.section().passages());
      }
    }
    ReportTemplate template = report.template();
    CaseView view = report.caseView();
    ReportStyle style =
        ReportStyle.paper(
            report.opening().subtitle(),
            view.framework().name() + ": " + template.nameInSentence() + " " + view.reference());
    boolean signed = report.signOff().isPresent();
    return new GeneratedPaper(
        template.name(),
        SectionedDocument.SENSITIVE,
        FittedTables.in(passages),
        DocumentNames.of(view, report.review(), fileName) + (signed ? "" : " (draft)"),
        Optional.of(letterhead),
        List.of(),
        Optional.of(signed ? style : style.asDraft(ReportOpening.DRAFT)));
  }

  /** Text that is waiting to be checked is no part of a version that has been replaced. */
  private static boolean isLatest(ReportView report) {
    return report
        .status()
        .equals(ReportStatus.of(report.review().review(), report.caseView().history()));
  }

  private static GeneratedPaper inEarlierLayout(
      ReportView report, String fileName, Letterhead letterhead) {
    boolean signed = report.signOff().isPresent();
    List<SectionedDocument.Section> sections =
        new ArrayList<>(report.sections().stream().map(ReportSection::printed).toList());
    if (signed) {
      sections.add(
          SectionedDocument.Section.headed("sign-off", "Sign-off")
              .withText(ReportText.plain(status(report))));
    }
    boolean statusOnlyAtEnd = signed && ReportLayout.of(report.status()) == ReportLayout.NARRATIVE;
    String name = report.template().name();
    return new SectionedDocument(
            name + ": " + report.caseView().reference(),
            List.of(
                "For the "
                    + report.template().recipient()
                    + (statusOnlyAtEnd ? "" : "\n" + status(report))),
            sections)
        .toPaper(
            SectionedDocument.SENSITIVE,
            DocumentNames.of(report.caseView(), report.review(), fileName),
            !signed,
            letterhead);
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
        .orElse(
            "Draft. The chair has not signed off this report."
                + (report.unchecked().sections().isEmpty() ? "" : " " + UNCHECKED));
  }
}
