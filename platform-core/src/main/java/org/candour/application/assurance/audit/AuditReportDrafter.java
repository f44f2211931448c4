package org.candour.application.assurance.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.matters.MatterView;
import org.candour.application.cases.papers.LetterheadService;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.sections.Markdown;
import org.candour.application.common.sections.PrintGaps;
import org.candour.application.common.sections.ReportText;
import org.candour.application.common.sections.SectionGap;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.ReportEvent.ReportSectionSaved;
import org.candour.domain.pathway.AuditReportTemplate;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.MatterAnswers;
import org.candour.engine.assessment.PlanProposals;
import org.candour.engine.assessment.PlanRequirements;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.audit.AuditFields;
import org.candour.engine.audit.UrgentConcern;
import org.candour.engine.learning.LearningJournal;
import org.candour.engine.learning.ReviewFinding;
import org.candour.engine.text.FrameworkNames;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** Drafts an audit's report from its grid, its findings and its action plan. */
final class AuditReportDrafter {
  private final AuditView view;
  private final StepStatus step;
  private final Journal journal;
  private final AuditResults results;
  private final ActionPlan plan;
  private final List<ReviewFinding> findings;
  private final long openConcerns;

  private AuditReportDrafter(
      AuditView current,
      StepStatus step,
      List<JournalEntry> entries,
      long openConcerns,
      boolean statesOmissions) {
    this.openConcerns = openConcerns;
    this.view = current.asIn(entries);
    this.step = step;
    this.journal = Journal.of(entries);
    this.results = new AuditResults(view, journal, statesOmissions);
    this.plan = PlanProposals.in(journal).draft(ActionPlan.of(journal.known()));
    this.findings =
        new LearningJournal(entries)
            .findings().stream().filter(finding -> !finding.text().isEmpty()).toList();
  }

  /**
   * Empty unless the reader {@linkplain AuditView#hasReport may read one}.
   *
   * @param whole the audit's whole journal, used only to count concerns, so that every reader gets
   *     the same report whether or not they may read them
   */
  static Optional<AuditReport> draft(
      RequestContext request, AuditView view, List<JournalEntry> whole) {
    if (!view.hasReport()) {
      return Optional.empty();
    }
    AuditReportTemplate template = AuditReportTemplate.of(view.review().type()).orElseThrow();
    StepStatus step = view.review().step(template.step().id()).orElseThrow();
    CaseView matter = view.caseView();
    long last = step.sequence().filter(sequence -> step.isDone()).orElse(Long.MAX_VALUE);
    List<JournalEntry> entries =
        matter.history().stream()
            .filter(entry -> entry.sequence() <= last || restoresErasedText(entry, matter))
            .toList();
    long openConcerns =
        UrgentConcern.in(
                Journal.of(whole.stream().filter(entry -> entry.sequence() <= last).toList()))
            .stream()
            .filter(UrgentConcern::isOpen)
            .count();
    boolean statesOmissions = !step.isDone() || wasSentWithLayout(whole, last);
    AuditReportDrafter drafter =
        new AuditReportDrafter(view, step, entries, openConcerns, statesOmissions);
    Authority authority = request.authority();
    boolean owner =
        step.step()
            .owner()
            .isHeldBy(
                request.person(),
                authority.day(),
                authority.seats(matter.framework(), matter.assessment().facts()));
    String title = MatterView.of(matter).orElseThrow().title();
    List<AuditReport.Section> sections =
        new ArrayList<>(template.sections().stream().map(drafter::section).toList());
    sections.replaceAll(
        section ->
            section.withGaps(
                step.isDone() ? PrintGaps.in(section.printed(), "") : section.printGaps()));
    sections.set(
        0,
        sections
            .get(0)
            .withGaps(
                PrintGaps.around(
                    LetterheadService.texts(request),
                    Stream.of(title, template.name(), view.review().type().name()))));
    if (!step.isDone()) {
      return Optional.of(
          new AuditReport(
              view, template, step, title, sections, owner, drafter.results.awaited(), List.of()));
    }
    AuditReportDrafter today =
        new AuditReportDrafter(view, step, matter.history(), openConcerns, statesOmissions);
    List<String> outdated =
        sections.stream()
            .filter(section -> !section.id().equals(AuditReportTemplate.PLAN))
            .filter(section -> !section.listed().equals(today.listed(section.id())))
            .map(section -> section.template().name())
            .toList();
    return Optional.of(
        new AuditReport(view, template, step, title, sections, owner, List.of(), outdated));
  }

  private static boolean wasSentWithLayout(List<JournalEntry> whole, long sent) {
    return whole.stream()
        .anyMatch(
            entry ->
                entry.sequence() <= sent
                    && entry.event() instanceof ReportEvent.ReportFiguresFrozen frozen
                    && frozen.layout().isPresent());
  }

  /** An erasure removes a whole text, and a correction puts back the part that may stay. */
  private static boolean restoresErasedText(JournalEntry entry, CaseView matter) {
    return entry.event() instanceof CorrectionEvent.Corrected correction
        && Journal.of(matter.history())
            .find(correction.sequence())
            .map(known -> known.entry().event().answers().get(correction.field()))
            .filter(value -> value.open() instanceof Value.Erased)
            .isPresent();
  }

  private AuditReport.Section section(AuditReportTemplate.Section template) {
    Optional<KnownEntry> edit =
        journal
            .active()
            .filter(
                known ->
                    known.event() instanceof ReportSectionSaved saved
                        && saved.section().equals(template.id()))
            .reduce((earlier, later) -> later);
    ReportText text =
        edit.map(known -> known.event().answers())
            .filter(answers -> answers.containsKey(ReportSectionSaved.TEXT))
            .map(
                answers ->
                    ReportText.stored(AuditFields.text(answers, ReportSectionSaved.TEXT), answers))
            .orElseGet(
                () ->
                    template.id().equals(AuditReportTemplate.METHOD)
                        ? ReportText.markdown(scope())
                        : ReportText.EMPTY);
    return new AuditReport.Section(
        template,
        text,
        listed(template.id()),
        edit.map(KnownEntry::entry),
        step.isDone() ? List.of() : gaps(template, text.asPlain()));
  }

  private String scope() {
    MatterAnswers given = new MatterAnswers(journal, view.caseView().assessment().knownAt());
    return view.review().type().referral().questions().stream()
        .map(PathwayQuestion::field)
        .filter(field -> field.kind() == FieldKind.NARRATIVE)
        .flatMap(
            field ->
                given
                    .latest(field.id())
                    .filter(value -> value.open() instanceof Value.Text)
                    .map(
                        value ->
                            Markdown.headed(
                                ReportText.subheading(field.label()), field.displayText(value)))
                    .stream())
        .collect(Collectors.joining("\n\n"));
  }

  private List<Passage> listed(String section) {
    return switch (section) {
      case AuditReportTemplate.SUMMARY -> summary();
      case AuditReportTemplate.METHOD -> results.method();
      case AuditReportTemplate.RESULTS -> results.answers();
      case AuditReportTemplate.FINDINGS -> findings(false);
      case AuditReportTemplate.GOOD_PRACTICE -> findings(true);
      case AuditReportTemplate.PLAN -> plan();
      default -> List.of();
    };
  }

  private List<Passage> summary() {
    List<Passage.KeyFigures.Figure> figures = new ArrayList<>(List.of(results.returned()));
    figure(findings(false).size(), "area to improve", "areas to improve").ifPresent(figures::add);
    figure(findings(true).size(), "example of good practice", "examples of good practice")
        .ifPresent(figures::add);
    List<Passage> passages =
        new ArrayList<>(
            List.of(new Passage.Lead(results.purpose()), new Passage.KeyFigures(figures)));
    if (openConcerns > 0) {
      passages.add(
          new Passage.Words(
              "At the date of this report, "
                  + Plural.count(openConcerns, "urgent concern")
                  + " raised in the audit "
                  + Plural.choose(openConcerns, "is", "are")
                  + " still open."));
    }
    return passages;
  }

  /** Empty for none, because "0 areas to improve" would read as a verdict. */
  private static Optional<Passage.KeyFigures.Figure> figure(int count, String one, String several) {
    return count == 0
        ? Optional.empty()
        : Optional.of(
            new Passage.KeyFigures.Figure(Integer.toString(count), count == 1 ? one : several));
  }

  private List<Passage> findings(boolean good) {
    List<Passage> panels = new ArrayList<>();
    for (ReviewFinding finding : findings) {
      if (finding.filed().goodPractice() == good) {
        panels.add(
            new Passage.Panel(
                (good ? "Example " : "Finding ") + (panels.size() + 1),
                finding.filed().repeated() ? "Also found before" : "",
                List.of(new Passage.Words(finding.text()))));
      }
    }
    return panels;
  }

  private List<Passage> plan() {
    List<Passage> passages = new ArrayList<>();
    for (ActionPlan.Recommendation recommendation : plan.inNumberOrder()) {
      passages.add(
          new Passage.Heading("Recommendation " + plan.numberOf(recommendation.recommendation())));
      passages.add(new Passage.Words(recommendation.text().displayText()));
      recommendation.how().ifPresent(how -> passages.add(new Passage.Words(how.displayText())));
      recommendation
          .reason()
          .filter(reason -> recommendation.needsNoAction())
          .ifPresent(
              reason ->
                  passages.add(
                      new Passage.RunIn("No action is proposed.", " " + reason.displayText())));
      actions(Optional.of(recommendation.recommendation())).ifPresent(passages::add);
    }
    actions(Optional.empty())
        .ifPresent(
            table ->
                passages.addAll(
                    List.of(
                        new Passage.Heading(
                            plan.recommendations().isEmpty() ? "Actions" : "Other actions"),
                        table)));
    return passages;
  }

  private Optional<Passage> actions(Optional<String> recommendation) {
    List<List<String>> rows =
        plan.actionsFor(recommendation).stream()
            .filter(action -> action.state() != ActionStatus.State.GIVEN_UP)
            .map(
                action ->
                    List.of(
                        action.description().displayText(),
                        action.impact().measure().map(Value::displayText).orElse(""),
                        FrameworkNames.agency(
                            view.caseView().caller().framework(), action.agency()),
                        Sentence.day(action.by())))
            .toList();
    return rows.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Passage.Table(
                "Actions", List.of("Action", "Measure of success", "Owner", "Due"), rows));
  }

  private List<SectionGap> gaps(AuditReportTemplate.Section section, String text) {
    return switch (section.id()) {
      case AuditReportTemplate.RESULTS -> results.gaps();
      case AuditReportTemplate.FINDINGS ->
          blockingIf(findings.isEmpty(), "Add at least one finding");
      case AuditReportTemplate.PLAN ->
          step.step().items().makesPlan()
              ? PlanRequirements.of(step.step(), "", plan).stream()
                  .map(reason -> new SectionGap(reason.message(), true))
                  .toList()
              : List.of();
      default ->
          blockingIf(
              text.isEmpty() && section.question().flatMap(PathwayQuestion::rule).isPresent(),
              "Answer this section’s question");
    };
  }

  private static List<SectionGap> blockingIf(boolean missing, String text) {
    return missing ? List.of(new SectionGap(text, true)) : List.of();
  }
}
