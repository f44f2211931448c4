package org.candour.application.assurance.scrutiny;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.cases.papers.LetterheadService;
import org.candour.application.common.sections.PrintGaps;
import org.candour.application.common.sections.ReportText;
import org.candour.application.common.sections.SectionGap;
import org.candour.application.common.sections.SectionedDocument;
import org.candour.application.reporting.comparison.FigureWords;
import org.candour.application.reporting.comparison.PartnershipFigures;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.Letterhead;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.PlainPassages;
import org.candour.document.write.pdf.ReportStyle;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.scrutiny.SamplingFrame;

/**
 * An audit's report: the author's draft, or the version that was submitted. It gives totals, and
 * names only the cases that it challenges, because its readers may have no access to them.
 */
public record ScrutinyReport(
    ScrutinyAuditView audit,
    String period,
    List<Section> sections,
    ReportText findings,
    ReportText conclusions,
    List<String> letterhead) {
  public static final String SAMPLE = "sample";
  public static final String FINDINGS = "findings";
  public static final String CONCLUSIONS = "conclusions";
  public static final String RECOMMENDATIONS = "recommendations";

  /** The ids of {@link #sections}, in order. */
  private static final List<String> IDS = List.of(SAMPLE, FINDINGS, CONCLUSIONS, RECOMMENDATIONS);

  private static final String PURPOSE = "purpose";
  private static final String NONE = "None.";
  private static final String NOT_WRITTEN = "Not written yet.";

  /** Returns empty for a draft that is not the caller's. */
  static Optional<ScrutinyReport> of(ScrutinyAudit audit) {
    return of(audit, Optional.empty());
  }

  /** The same, with the other partnerships' total in a draft. */
  static Optional<ScrutinyReport> of(ScrutinyAudit audit, Optional<Verdicts> others) {
    ScrutinyAuditView view = audit.view();
    if (audit.readsReport()) {
      return Optional.of(
          of(
              audit,
              view,
              LetterheadService.texts(audit.request()),
              (ScrutinyAuditEvent.ScrutinyReportSubmitted) audit.submission().orElseThrow().event(),
              view.recommendations().stream()
                  .map(ScrutinyAuditView.Recommendation::text)
                  .toList()));
    }
    return view.work()
        .map(
            work ->
                of(
                    audit,
                    view,
                    LetterheadService.texts(audit.request()),
                    assemble(audit, work, others),
                    work.recommendations()));
  }

  /** An entry has one format, so both texts are stored as Markdown if either is. */
  static Map<String, Value> answers(ReportText findings, ReportText conclusions) {
    Map<String, ReportText> texts =
        new HashMap<>(
            Map.of(
                ScrutinyAuditEvent.FINDINGS,
                findings,
                ScrutinyAuditEvent.CONCLUSIONS,
                conclusions));
    texts.values().removeIf(ReportText::isEmpty);
    if (texts.values().stream().anyMatch(text -> text.format() == ReportText.Format.MARKDOWN)) {
      texts.replaceAll((key, text) -> ReportText.markdown(text.asMarkdown()));
    }
    Map<String, Value> answers = new HashMap<>();
    texts.forEach((key, text) -> answers.putAll(text.toAnswers(key)));
    return answers;
  }

  /** Returns the draft as it would be submitted now. */
  static ScrutinyAuditEvent.ScrutinyReportSubmitted assemble(
      ScrutinyAudit audit, ScrutinyAuditView.Work work, Optional<Verdicts> others) {
    Map<String, Value> answers = answers(work.shownFindings(), work.conclusions());
    answers.put(
        ScrutinyAuditEvent.TOTALS,
        new Value.Rows(
            new WorksheetTotals(audit, work, others)
                .lines().stream()
                    .map(
                        line ->
                            Map.<String, Value>of(
                                ScrutinyAuditEvent.LABEL,
                                new Value.Text(line.label()),
                                ScrutinyAuditEvent.RESULT,
                                new Value.Text(line.text())))
                    .toList()));
    List<Map<String, Value>> challenged =
        audit.cases().stream()
            .flatMap(Optional::stream)
            .filter(sampled -> !sampled.isBlind() && sampled.challenge().isPresent())
            .map(
                sampled ->
                    Map.<String, Value>of(
                        ScrutinyAuditEvent.POSITION,
                        new Value.Text(
                            Integer.toString(
                                work.sample().drawn().indexOf(sampled.row().reference()) + 1)),
                        ScrutinyAuditEvent.RESULT,
                        new Value.Text(
                            Sentence.capitalise(sampled.decider().name()) + " must answer")))
            .toList();
    if (!challenged.isEmpty()) {
      answers.put(ScrutinyAuditEvent.CHALLENGED, new Value.Rows(challenged));
    }
    return new ScrutinyAuditEvent.ScrutinyReportSubmitted(
        work.sample().from(), work.sample().to(), answers);
  }

  private static ScrutinyReport of(
      ScrutinyAudit audit,
      ScrutinyAuditView view,
      List<String> letterhead,
      ScrutinyAuditEvent.ScrutinyReportSubmitted report,
      List<String> recommendations) {
    String period = LondonTime.format(report.from()) + " to " + LondonTime.format(report.to());
    List<Section.Line> totals = new ArrayList<>();
    boolean joint = view.joint().isPresent();
    totals.add(new Section.Line(joint ? "Period" : "Referrals received", period));
    if (report.answers().get(ScrutinyAuditEvent.TOTALS) instanceof Value.Rows rows) {
      rows.rows()
          .forEach(
              row ->
                  totals.add(
                      new Section.Line(
                          ScrutinyAudit.text(row, ScrutinyAuditEvent.LABEL),
                          ScrutinyAudit.text(row, ScrutinyAuditEvent.RESULT))));
    }
    totals.addAll(challenged(audit, report));
    ReportText findings = text(report, ScrutinyAuditEvent.FINDINGS);
    ReportText conclusions = text(report, ScrutinyAuditEvent.CONCLUSIONS);
    return new ScrutinyReport(
        view,
        period,
        List.of(
            new Section("Sample and results", totals),
            Section.of(
                joint ? "Findings in " + placeOf(view) : "Findings", paragraphs(findings), NONE),
            Section.of(
                joint ? "Conclusions, for every board" : "Conclusions",
                paragraphs(conclusions),
                NOT_WRITTEN),
            Section.of(
                "Recommendations",
                IntStream.range(0, recommendations.size())
                    .mapToObj(
                        index ->
                            new Section.Line(
                                "Recommendation " + (index + 1), recommendations.get(index)))
                    .toList(),
                NONE)),
        findings,
        conclusions,
        letterhead);
  }

  /** Names each case in which the report raises a challenge, and who must answer it. */
  private static List<Section.Line> challenged(ScrutinyAudit audit, JournalEvent report) {
    if (!(report.answers().get(ScrutinyAuditEvent.CHALLENGED) instanceof Value.Rows challenged)) {
      return List.of();
    }
    List<String> drawn = audit.drawn();
    List<Section.Line> lines = new ArrayList<>();
    for (int position = 1; position <= drawn.size(); position++) {
      for (Map<String, Value> row : challenged.rows()) {
        if (ScrutinyAudit.text(row, ScrutinyAuditEvent.POSITION)
            .equals(Integer.toString(position))) {
          lines.add(
              new Section.Line(
                  "Decision challenged in " + drawn.get(position - 1),
                  ScrutinyAudit.text(row, ScrutinyAuditEvent.RESULT)));
        }
      }
    }
    return lines;
  }

  private static ReportText text(JournalEvent report, String key) {
    return ReportText.stored(
        report.answers().getOrDefault(key, new Value.Text("")).displayText(), report.answers());
  }

  private static List<Section.Line> paragraphs(ReportText text) {
    return ReportText.plain(text.asPlain()).passages().stream()
        .map(
            passage ->
                passage instanceof Passage.Answer answer
                    ? new Section.Line(answer.question(), answer.text())
                    : new Section.Line("", ((Passage.Words) passage).text()))
        .toList();
  }

  /** Returns the figure that its sample was drawn from, if it is part of a joint audit. */
  public Optional<FigureWords> figure() {
    return audit.joint().map(joint -> new FigureWords(joint.figure()));
  }

  /** Returns the name of its figure's audit, or else of its type. */
  public String title() {
    return figure().map(FigureWords::title).orElse(audit.type().name());
  }

  private static String placeOf(ScrutinyAuditView audit) {
    return PartnershipFigures.shortName(audit.caller().framework().name());
  }

  private Optional<SectionedDocument.Section> comparison() {
    return otherVerdicts()
        .map(
            others ->
                new VerdictComparison(placeOf(audit), ownVerdicts().orElse(Verdicts.NONE), others))
        .map(
            compared ->
                SectionedDocument.Section.headed("comparison", "Comparison")
                    .with(compared.chart().toPassages()));
  }

  /** Returns the auditor's views in this partnership; empty if the report has no such totals. */
  public Optional<Verdicts> ownVerdicts() {
    return counts(WorksheetTotals.AGREED, WorksheetTotals.PARTLY_AGREED, WorksheetTotals.DISAGREED);
  }

  /** Returns the unnamed total of the other partnerships, if it was submitted with theirs. */
  public Optional<Verdicts> otherVerdicts() {
    return counts(
        WorksheetTotals.OTHERS_AGREED,
        WorksheetTotals.OTHERS_PARTLY_AGREED,
        WorksheetTotals.OTHERS_DISAGREED);
  }

  private Optional<Verdicts> counts(String agreed, String partly, String disagreed) {
    return total(agreed).map(found -> new Verdicts(count(agreed), count(partly), count(disagreed)));
  }

  /** An erased total has no number. */
  private int count(String label) {
    return number(label).filter(text -> text.matches("[0-9]+")).map(Integer::parseInt).orElse(0);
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
    outline.add(
        SectionedDocument.Section.headed(PURPOSE, "Purpose").withText(ReportText.plain(purpose())));
    outline.add(
        SectionedDocument.Section.headed("summary", "Summary")
            .withText(ReportText.plain(summary())));
    if (verdicts().isPresent()) {
      Collections.reverse(outline);
    }
    comparison().ifPresent(outline::add);
    for (String id : IDS) {
      Section section = section(id);
      outline.add(
          SectionedDocument.Section.headed(id, section.heading())
              .with(
                  switch (id) {
                    case SAMPLE ->
                        verdicts().isEmpty()
                            ? List.of(asTable(section))
                            : List.of(
                                asTable(section), new Passage.Note(SamplingFrame.NOT_AUDITABLE));
                    case FINDINGS -> findings.passages();
                    case CONCLUSIONS -> conclusions.passages();
                    default -> asParagraphs(section);
                  }));
    }
    return outline;
  }

  /** Returns the report as its page and its downloads show it, without its empty sections. */
  public SectionedDocument document() {
    return new SectionedDocument(
        title(),
        List.of(byline()),
        outline().stream().filter(section -> !section.passages().isEmpty()).toList());
  }

  /** Returns what cannot be printed in a section of the outline, or around the first. */
  public List<SectionGap> printGaps(SectionedDocument.Section section) {
    boolean editable =
        audit.submitted().isEmpty()
            && List.of(FINDINGS, CONCLUSIONS, RECOMMENDATIONS).contains(section.id());
    List<SectionGap> gaps =
        new ArrayList<>(
            PrintGaps.in(
                section,
                editable
                    ? section.passages().stream()
                        .flatMap(PlainPassages::texts)
                        .collect(Collectors.joining())
                    : ""));
    if (section.id().equals(PURPOSE)) {
      gaps.addAll(PrintGaps.around(letterhead, Stream.of(title(), byline())));
    }
    return gaps;
  }

  /** Describes what cannot be printed anywhere in it. */
  public List<String> unprintable() {
    return outline().stream()
        .flatMap(
            section ->
                printGaps(section).stream().map(gap -> section.heading() + ": " + gap.text()))
        .toList();
  }

  private String purpose() {
    return "This report gives an independent view of the partnership’s decisions on cases "
        + figure().map(FigureWords::event).orElse("referred")
        + " from "
        + period
        + ". "
        + total(WorksheetTotals.WRITTEN_FOR)
            .map(recipient -> "It asks " + recipient + " to consider it")
            .orElse(Sentence.capitalise(audit.recipient()) + " is asked to consider it")
        + (written(section(RECOMMENDATIONS)).isEmpty()
            ? "."
            : " and to answer each recommendation.");
  }

  /** Uses the totals as they were submitted, so that it never changes afterwards. */
  private String summary() {
    int recommendations = written(section(RECOMMENDATIONS)).size();
    return Stream.of(
            verdicts(),
            Optional.of(
                share(WorksheetTotals.AUDITED)
                    .flatMap(share -> total(WorksheetTotals.SAMPLE))
                    .map(sample -> "The sample was " + sample + ".")
                    .orElse("There were no decided reviews to audit.")),
            Optional.of(SamplingFrame.NOT_AUDITABLE).filter(note -> verdicts().isEmpty()),
            share(WorksheetTotals.AUDITED)
                .map(share -> "The audit covered " + share + " in the sample" + leftOut() + "."),
            share(WorksheetTotals.DECIDED_ON_TIME)
                .map(share -> "The decision was made on time in " + share + "."),
            share(WorksheetTotals.SAME_BLIND)
                .map(
                    share ->
                        "Without seeing the outcome, the auditor reached the same decision in "
                            + share
                            + "."),
            total(WorksheetTotals.TIMELINESS)
                .map(
                    share ->
                        "Among all those referred in the period, whether sampled or not, "
                            + Sentence.uncapitalise(share)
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

  /** Returns the note that follows the number of cases audited, as a clause. It may be empty. */
  private String leftOut() {
    String[] parts = total(WorksheetTotals.AUDITED).orElse("").split("\\. ", 2);
    return parts.length == 1 ? "" : ", with " + parts[1];
  }

  /** Empty if no case was audited, or the report was submitted without these totals. */
  private Optional<String> verdicts() {
    return total(WorksheetTotals.ONLY_VERDICT)
        .map(verdict -> "The auditor " + verdict + " with the decision in the only case.")
        .or(this::countedVerdicts);
  }

  private Optional<String> countedVerdicts() {
    return share(WorksheetTotals.AGREED)
        .map(
            agreed -> {
              List<String> clauses =
                  new ArrayList<>(List.of("fully agreed with the decision in " + agreed));
              number(WorksheetTotals.PARTLY_AGREED)
                  .map("partly agreed in "::concat)
                  .ifPresent(clauses::add);
              number(WorksheetTotals.DISAGREED)
                  .map("disagreed in "::concat)
                  .ifPresent(clauses::add);
              return "The auditor " + Sentence.and(clauses) + ".";
            });
  }

  /** Returns the first number of a total such as "4 of 5", unless it is zero. */
  private Optional<String> number(String label) {
    return total(label).map(text -> text.split(" ", 2)[0]).filter(number -> !number.equals("0"));
  }

  /** Returns a total as a phrase, such as "4 of 5 cases", without the note that may follow it. */
  private Optional<String> share(String label) {
    return total(label)
        .map(text -> text.split("\\.", 2)[0])
        .map(share -> share.endsWith(" of 1") ? outOfOne(share) : share + " cases");
  }

  private String outOfOne(String share) {
    return total(WorksheetTotals.WRITTEN_FOR).isPresent()
        ? Plural.share(share.startsWith("0") ? 0 : 1, 1, "case")
        : share + " case";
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
        section.lines().stream()
            .filter(line -> !WorksheetTotals.SUMMARISED.contains(line.label()))
            .map(line -> List.of(line.label(), line.text()))
            .toList());
  }

  private static List<Passage> asParagraphs(Section section) {
    return written(section).stream()
        .<Passage>map(line -> new Passage.Answer(line.label(), line.text()))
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
                period, audit.caller().framework().name() + ": " + title(), Optional.empty()));
  }
}
