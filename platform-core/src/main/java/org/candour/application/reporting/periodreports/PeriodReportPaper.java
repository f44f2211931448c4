package org.candour.application.reporting.periodreports;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.common.sections.SectionedDocument;
import org.candour.application.reporting.board.PaperLayout;
import org.candour.application.reporting.figures.Measure;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.Letterhead;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.ReportStyle;
import org.candour.domain.body.Agency;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.ReportPeriod;

/** Lays a report on a period out for Word and PDF. It has no reference, as it may be published. */
record PeriodReportPaper(PeriodReportView report, Letterhead letterhead, boolean draft) {
  private static final String PARTNER_TAG = "safeguarding-partner";

  /** Lays out a view whose tables are in the form that may be released. */
  static GeneratedPaper of(PeriodReportView report, Letterhead letterhead, boolean draft) {
    PeriodReportPaper paper = new PeriodReportPaper(report, letterhead, draft);
    return BoardPaperTables.paperIn(
            report.sections().stream().flatMap(section -> section.tables().stream()))
        .map(paper::boardPaper)
        .orElseGet(paper::build);
  }

  private GeneratedPaper boardPaper(PaperLayout layout) {
    List<PaperLayout.Written> written =
        report.sections().stream()
            .map(
                section ->
                    new PaperLayout.Written(
                        section.template().name(),
                        "",
                        section.printed(draft).passages(),
                        TablePassages.of(
                            section.tables().stream()
                                .filter(table -> !BoardPaperTables.holdsBlock(table))
                                .toList())))
            .toList();

    return SectionedDocument.paper(
            report.title(),
            layout.passages(BoardPaperTables.figuresHeading(report), written),
            SectionedDocument.SENSITIVE,
            report.title().replace(",", ""),
            draft,
            letterhead)
        .styled(layout.style(letterhead, report.title(), "", report.asAt()));
  }

  private GeneratedPaper build() {
    ReportOutline outline = ReportOutline.of(report);
    List<Passage> chapters = chapters(outline);
    List<Passage> passages = new ArrayList<>(report.summary());
    outline.opening().forEach(section -> passages.addAll(section(section, "")));

    if (!report.isYearly()) {
      passages.add(0, new Passage.Note(coverage()));
    } else {
      if (!passages.isEmpty()) {
        passages.add(0, new Passage.Chapter("The year in brief", false));
      }
      if (!chapters.isEmpty()) {
        passages.add(new Passage.Contents());
      }
    }
    passages.addAll(chapters);
    if (!report.definitions().isEmpty()) {
      passages.add(new Passage.Heading(Measure.HOW_COUNTED));
      passages.add(new Passage.Note(report.definitions()));
    }
    String name = report.title().replace(",", "");
    return SectionedDocument.paper(
            report.type().name(), passages, marking(), name, draft, letterhead)
        .styled(
            new ReportStyle(
                report.period().label(),
                letterhead.organisation() + ": " + name,
                report.isYearly() ? Optional.of(cover()) : Optional.empty()));
  }

  private String marking() {
    if (ActionLists.isForBoard(report.type())) {
      return SectionedDocument.SENSITIVE;
    }
    return report.isYearly() ? "" : "OFFICIAL";
  }

  private List<Passage> chapters(ReportOutline outline) {
    List<Passage> passages = new ArrayList<>();
    for (ReportOutline.Chapter chapter : outline.chapters()) {
      List<Passage> content =
          chapter.sections().stream()
              .flatMap(section -> section(section, chapter.name()).stream())
              .toList();
      if (!content.isEmpty()) {
        passages.add(new Passage.Chapter(chapter.name(), report.isYearly()));
        chapter.introduction().map(Passage.Lead::new).ifPresent(passages::add);
        passages.addAll(content);
      }
    }
    return passages;
  }

  /**
   * A section without text needs no heading where its part and its first headline say what it is.
   */
  private List<Passage> section(PeriodReportView.Section section, String chapter) {
    List<Passage> text = section.printed(draft).passages();
    List<Passage> passages =
        new ArrayList<>(
            report.isByScrutineer(section) && !section.text().isEmpty()
                ? List.of(new Passage.Panel("", "", text))
                : text);
    passages.addAll(TablePassages.of(section.tables()));
    String name = section.template().name();
    if (passages.isEmpty() || name.equals(chapter)) {
      return passages;
    }
    if (!(passages.get(0) instanceof Passage.Heading headline)) {
      passages.add(0, new Passage.Heading(name));
    } else if (section.template().part().isEmpty()) {
      passages.set(0, new Passage.Words(Sentence.withFullStop(headline.text())));
      passages.add(0, new Passage.Heading(name));
    }
    return passages;
  }

  private ReportStyle.Cover cover() {
    List<String> notes = new ArrayList<>(List.of(coverage()));
    if (!letterhead.contact().isEmpty()) {
      notes.add("For another format, contact us: " + String.join(". ", letterhead.contact()));
    }
    return new ReportStyle.Cover(
        report.template().strapline().orElse("What we did, and what we learnt"),
        partners(report.caller()),
        notes);
  }

  private String coverage() {
    ReportPeriod period = report.period();
    return "Covers "
        + LondonTime.format(period.first())
        + " to "
        + LondonTime.format(period.last())
        + (report.asAt().equals(period.last())
            ? ""
            : ", with figures to " + LondonTime.format(report.asAt()));
  }

  static List<String> partners(Caller caller) {
    return caller.framework().policyAgencies().stream()
        .filter(agency -> agency.tags().contains(PARTNER_TAG))
        .map(Agency::name)
        .toList();
  }
}
