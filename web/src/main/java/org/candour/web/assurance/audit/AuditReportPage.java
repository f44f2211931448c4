package org.candour.web.assurance.audit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.application.assurance.audit.AuditReport;
import org.candour.application.assurance.audit.AuditView;
import org.candour.application.cases.CaseView;
import org.candour.application.common.sections.Markdown;
import org.candour.application.common.sections.ReportText;
import org.candour.application.common.sections.SectionedDocument;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.domain.pathway.AuditReportTemplate;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;
import org.candour.web.assurance.learning.LearningUrls;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Urls;
import org.candour.web.common.challenges.ChallengeList;
import org.candour.web.common.sections.PassageView;
import org.candour.web.common.sections.SectionEditor;

/** View model of an audit's report, whole or with one section open in the editor. */
public record AuditReportPage(CaseHeader head, AuditReport report, SectionEditor editor) {
  /** A self-assessment by hundreds of schools has too many answers for one page. */
  private static final int MAX_SOURCES = 200;

  private static final int SUGGESTED_SOURCES = 4;

  private static final int MAX_CLOSINGS = 5;

  static AuditReportPage of(AuditReport report, String id) {
    return new AuditReportPage(
        CaseHeader.of(report.view().caseView(), "/report"), report, editor(report, id));
  }

  static List<SectionEditor.Entry> outline(AuditReport report) {
    return report.sections().stream()
        .map(
            section ->
                new SectionEditor.Entry(section.id(), section.template().name(), section.gaps()))
        .toList();
  }

  static SectionEditor editor(AuditReport report, String id) {
    AuditReport.Section section = report.section(id).orElseThrow();
    CaseView matter = report.view().caseView();
    String base = CaseHeader.url(matter);
    String step =
        Urls.of(
            "reviews",
            report.view().review().review(),
            "steps",
            report.template().step().id(),
            "do");
    Map<String, String> destinations =
        new HashMap<>(
            Map.of(
                "history",
                base + "/history",
                "findings",
                base + "/learning",
                "actions",
                base + "/actions",
                "upload",
                base + step + "?manual=true"));
    destinations.put("audit", AuditUrls.of(report.view()).base());
    for (AuditView.Party agency : closable(report)) {
      destinations.put(
          "close-" + agency.id(),
          base
              + Urls.of(
                  "returns",
                  report.view().review().review(),
                  report.view().audit().rules().returns(),
                  agency.id(),
                  "change")
              + "?do=close");
    }
    if (isAboutFindings(id)) {
      destinations.put(
          "add-finding",
          LearningUrls.findingForAuditReport(
              matter.caller(), matter.reference(), report.view().review().review()));
    }
    return new SectionEditor(
            AuditUrls.of(report.view()).report(),
            outline(report),
            new SectionEditor.Open(
                id,
                section.template().name(),
                section.template().hint(),
                section.content().asMarkdown(),
                section.revision(),
                report.canEdit(),
                PassageView.of(section.listed())),
            isAboutFindings(id) ? sources(report.view()) : List.of(),
            destinations)
        .with(
            ChallengeList.atStep(
                matter, report.view().review().review(), report.template().step().id()));
  }

  /** A long list is left to the audit's own page. */
  private static List<AuditView.Party> closable(AuditReport report) {
    return report.canCloseRequests() && report.awaited().size() <= MAX_CLOSINGS
        ? report.awaited()
        : List.of();
  }

  /** Returns the agencies whose requests the warning offers to close. */
  public List<AuditView.Party> closings() {
    return closable(report);
  }

  /** Names the sections that are out of date, or is empty. */
  public String outdated() {
    return Sentence.and(report.outdated().stream().map(name -> "“" + name + "”").toList());
  }

  private static boolean isAboutFindings(String id) {
    return id.equals(AuditReportTemplate.FINDINGS) || id.equals(AuditReportTemplate.GOOD_PRACTICE);
  }

  /** A quotation names neither its agency nor its subject, since other agencies may read it. */
  private static List<SectionEditor.Source> sources(AuditView view) {
    List<SectionEditor.Source> sources = new ArrayList<>();
    for (AuditQuestion question : view.audit().questions()) {
      for (AuditView.Reply reply : view.replies(question)) {
        String text =
            ReportText.normalise(
                question.kind() == AuditQuestion.Kind.OPEN
                    ? reply.own().answer()
                    : reply.own().evidence());
        if (!text.isEmpty()
            && !reply.erased()
            && !reply.own().hasNoInformation()
            && sources.size() < MAX_SOURCES) {
          sources.add(
              new SectionEditor.Source(
                  String.join("-", reply.agency().id(), reply.subject().id(), question.id()),
                  reply.agency().name(),
                  reply.subject().label() + ": " + question.text(),
                  text,
                  Markdown.escape("“" + text + "”"),
                  sources.size() < SUGGESTED_SOURCES));
        }
      }
    }
    return sources;
  }

  public boolean listsFindings() {
    return isAboutFindings(editor.section().id());
  }

  public boolean listsActions() {
    return editor.section().id().equals(AuditReportTemplate.PLAN);
  }

  public List<String> waits() {
    return report.step().waitsFor().stream().map(Reason::message).toList();
  }

  public List<PassageView> passages(SectionedDocument.Section section) {
    return PassageView.of(section);
  }
}
