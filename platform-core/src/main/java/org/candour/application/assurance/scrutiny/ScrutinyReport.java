package org.candour.application.assurance.scrutiny;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.common.sections.ReportText;
import org.candour.application.common.sections.SectionedDocument;
import org.candour.document.pdf.GeneratedPaper;
import org.candour.document.pdf.Letterhead;
import org.candour.document.pdf.Passage;
import org.candour.document.pdf.ReportStyle;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.scrutiny.SamplingFrame;

/**
 * An audit's report: the author's draft, or the version that was submitted. It gives totals and no
 * case references, because its readers may have no access to the cases.
 */
public record ScrutinyReport(ScrutinyAuditView audit, String period, List<Section> sections) {
  public static final String SAMPLE = "sample";
  public static final String FINDINGS = "findings";
  public static final String CONCLUSIONS = "conclusions";
  public static final String RECOMMENDATIONS = "recommendations";

  /** The ids of {@link #sections}, in order. */
  private static final List<String> IDS = List.of(SAMPLE, FINDINGS, CONCLUSIONS, RECOMMENDATIONS);

  private static final String NONE = "None.";
  private static final String NOT_WRITTEN = "Not written yet.";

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
    String period = LondonTime.format(report.from()) + " to " + LondonTime.format(report.to());
    List<Section.Line> totals = new ArrayList<>();
    totals.add(new Section.Line("Referrals received", period));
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
        period,
        List.of(
            new Section("Sample and results", totals),
            Section.of("Findings", paragraphs(report, ScrutinyAuditEvent.FINDINGS), NONE),
            Section.of(
                "Conclusions", paragraphs(report, ScrutinyAuditEvent.CONCLUSIONS), NOT_WRITTEN),
            Section.of(
                "Recommendations",
                IntStream.range(0, recommendations.size())
                    .mapToObj(
                        index ->
                            new Section.Line(
                                "Recommendation " + (index + 1), recommendations.get(index)))
                    .toList(),
                NONE)));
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

  /** Returns every section, including any that is empty. The first three follow the record. */
  public List<SectionedDocument.Section> outline() {
    List<SectionedDocument.Section> outline = new ArrayList<>();
    outline.add(SectionedDocument.Section.headed("purpose", "Purpose").withText(purpose()));
    outline.add(SectionedDocument.Section.headed("summary", "Summary").withText(summary()));
    for (String id : IDS) {
      Section section = section(id);
      outline.add(
          SectionedDocument.Section.headed(id, section.heading())
              .with(id.equals(SAMPLE) ? List.of(asTable(section)) : asParagraphs(section)));
    }
    return outline;
  }

  /** Returns the report as its page and its downloads show it, without its empty sections. */
  public SectionedDocument document() {
    return new SectionedDocument(
        audit.type().name(),
        List.of(byline()),
        outline().stream().filter(section -> !section.passages().isEmpty()).toList());
  }

  private String purpose() {
    return "This report gives an independent view of the partnership’s decisions on cases referred from "
        + period
        + ". "
        + Sentence.capitalise(audit.recipient())
        + " is asked to consider it"
        + (written(section(RECOMMENDATIONS)).isEmpty()
            ? "."
            : " and to answer each recommendation.");
  }

  /** Uses the totals as they were submitted, so that it never changes afterwards. */
  private String summary() {
    int recommendations = written(section(RECOMMENDATIONS)).size();
    return Stream.of(
            Optional.of(
                share(WorksheetTotals.AUDITED)
                    .flatMap(share -> total(WorksheetTotals.SAMPLE))
                    .map(sample -> "The sample was " + sample + ".")
                    .orElse("There were no decided reviews to audit.")),
            Optional.of(SamplingFrame.NOT_AUDITABLE),
            share(WorksheetTotals.AUDITED)
                .map(share -> "The audit covered " + share + " in the sample."),
            share(WorksheetTotals.ON_TIME)
                .map(share -> "The decision was made on time in " + share + "."),
            share(WorksheetTotals.SAME_BLIND)
                .map(
                    share ->
                        "Without seeing the outcome, the auditor reached the same decision in "
                            + share
                            + "."),
            Optional.of(
                "The report makes "
                    + (recommendations == 0
                        ? "no recommendations"
                        : Plural.count(recommendations, "recommendation"))
                    + "."))
        .flatMap(Optional::stream)
        .collect(Collectors.joining(" "));
  }

  /** Returns a total as a phrase, such as "4 of 5 cases", without the note that may follow it. */
  private Optional<String> share(String label) {
    return total(label)
        .map(text -> text.split("\\.", 2)[0])
        .map(share -> share + (share.endsWith(" of 1") ? " case" : " cases"));
  }

  private Optional<String> total(String label) {
    return section(SAMPLE).lines().stream()
        .filter(line -> line.label().equals(label))
        .findFirst()
        .map(Section.Line::text);
  }

  private Section section(String id) {
    return sections.get(IDS.indexOf(id));
  }

  private static List<Section.Line> written(Section section) {
    boolean placeholder =
        Stream.of(NONE, NOT_WRITTEN)
            .anyMatch(text -> section.lines().equals(List.of(new Section.Line("", text))));
    return placeholder ? List.of() : section.lines();
  }

  private static Passage asTable(Section section) {
    return new Passage.Table(
        section.heading(),
        List.of("Measure", "Result"),
        section.lines().stream().map(line -> List.of(line.label(), line.text())).toList());
  }

  private static List<Passage> asParagraphs(Section section) {
    return written(section).stream()
        .map(line -> new ReportText.Paragraph(line.label(), line.text()).toPassage())
        .toList();
  }

  GeneratedPaper toPaper(Letterhead letterhead) {
    return document()
        .toPaper(
            SectionedDocument.SENSITIVE,
            audit.reference() + " Report",
            audit.submitted().isEmpty(),
            letterhead)
        .styled(
            new ReportStyle(
                period,
                audit.caller().framework().name() + ": " + audit.type().name(),
                Optional.empty()));
  }
}
