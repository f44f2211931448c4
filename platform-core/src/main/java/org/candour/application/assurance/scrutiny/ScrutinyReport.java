package org.candour.application.assurance.scrutiny;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.common.sections.ReportText;
import org.candour.application.common.sections.SectionedDocument;
import org.candour.document.pdf.GeneratedPaper;
import org.candour.document.pdf.Letterhead;
import org.candour.document.pdf.Passage;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.time.LondonTime;

/**
 * An audit's report: the author's draft, or the version that was submitted. It gives totals and no
 * case references, because its readers may have no access to the cases.
 */
public record ScrutinyReport(ScrutinyAuditView audit, List<Section> sections) {

  /** Returns empty for a draft that is not the caller's. */
  static Optional<ScrutinyReport> of(ScrutinyAudit audit) {
    ScrutinyAuditView view = audit.view();
    if (audit.readsReport()) {
      return Optional.of(
          of(
              view,
              (ScrutinyAuditEvent.ScrutinyReportSubmitted) audit.submission().orElseThrow().event(),
              view.recommendations().stream()
                  .map(ScrutinyAuditView.Recommendation::text)
                  .toList()));
    }
    return view.work().map(work -> of(view, assemble(audit, work), work.recommendations()));
  }

  /** Returns the draft as it would be submitted now. */
  static ScrutinyAuditEvent.ScrutinyReportSubmitted assemble(
      ScrutinyAudit audit, ScrutinyAuditView.Work work) {
    Map<String, Value> answers = new HashMap<>();
    String findings = work.findings().isEmpty() ? work.assembledFindings() : work.findings();
    if (!findings.isEmpty()) {
      answers.put(ScrutinyAuditEvent.FINDINGS, new Value.Text(findings));
    }
    if (!work.conclusions().isEmpty()) {
      answers.put(ScrutinyAuditEvent.CONCLUSIONS, new Value.Text(work.conclusions()));
    }
    answers.put(
        ScrutinyAuditEvent.TOTALS,
        new Value.Rows(
            new WorksheetTotals(audit, work)
                .lines().stream()
                    .map(
                        line ->
                            Map.<String, Value>of(
                                ScrutinyAuditEvent.LABEL,
                                new Value.Text(line.label()),
                                ScrutinyAuditEvent.RESULT,
                                new Value.Text(line.text())))
                    .toList()));
    return new ScrutinyAuditEvent.ScrutinyReportSubmitted(
        work.sample().from(), work.sample().to(), answers);
  }

  private static ScrutinyReport of(
      ScrutinyAuditView view,
      ScrutinyAuditEvent.ScrutinyReportSubmitted report,
      List<String> recommendations) {
    List<Section.Line> totals = new ArrayList<>();
    totals.add(
        new Section.Line(
            "Referrals received",
            LondonTime.format(report.from()) + " to " + LondonTime.format(report.to())));
    if (report.answers().get(ScrutinyAuditEvent.TOTALS) instanceof Value.Rows rows) {
      rows.rows()
          .forEach(
              row ->
                  totals.add(
                      new Section.Line(
                          ScrutinyAudit.text(row, ScrutinyAuditEvent.LABEL),
                          ScrutinyAudit.text(row, ScrutinyAuditEvent.RESULT))));
    }
    return new ScrutinyReport(
        view,
        List.of(
            new Section("Sample and results", totals),
            Section.of("Findings", paragraphs(report, ScrutinyAuditEvent.FINDINGS), "None."),
            Section.of(
                "Conclusions",
                paragraphs(report, ScrutinyAuditEvent.CONCLUSIONS),
                "Not written yet."),
            Section.of(
                "Recommendations",
                IntStream.range(0, recommendations.size())
                    .mapToObj(
                        index ->
                            new Section.Line(
                                "Recommendation " + (index + 1), recommendations.get(index)))
                    .toList(),
                "None.")));
  }

  private static List<Section.Line> paragraphs(JournalEvent report, String key) {
    return Stream.ofNullable(report.answers().get(key))
        .flatMap(value -> ReportText.paragraphs(value.displayText()).stream())
        .map(paragraph -> new Section.Line(paragraph.subheading(), paragraph.body()))
        .toList();
  }

  /** Says who wrote it, for whom, and whether it has been submitted. */
  public String byline() {
    return "By "
        + audit.author().orElse("")
        + ", for "
        + audit.recipient()
        + ". "
        + audit
            .submitted()
            .map(day -> "Submitted on " + LondonTime.format(day) + ".")
            .orElse("Draft, not yet submitted.");
  }

  /** Returns the report as its page and its downloads show it. The first section is a table. */
  public SectionedDocument document() {
    List<SectionedDocument.Section> printed = new ArrayList<>();
    for (Section section : sections) {
      printed.add(
          SectionedDocument.Section.headed(Integer.toString(printed.size() + 1), section.heading())
              .with(printed.isEmpty() ? List.of(asTable(section)) : asParagraphs(section)));
    }
    return new SectionedDocument(
        audit.type().name() + ": " + audit.reference(), List.of(byline()), printed);
  }

  private static Passage asTable(Section section) {
    return new Passage.Table(
        section.heading(),
        List.of("Measure", "Result"),
        section.lines().stream().map(line -> List.of(line.label(), line.text())).toList());
  }

  private static List<Passage> asParagraphs(Section section) {
    return section.lines().stream()
        .map(line -> new ReportText.Paragraph(line.label(), line.text()).toPassage())
        .toList();
  }

  GeneratedPaper toPaper(Letterhead letterhead) {
    return document()
        .toPaper(
            SectionedDocument.SENSITIVE,
            audit.reference() + " Report",
            audit.submitted().isEmpty(),
            letterhead);
  }
}
