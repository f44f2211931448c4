package org.candour.web.reviews.reports;

import jakarta.ws.rs.NotFoundException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.actions.ActionView;
import org.candour.application.reviews.reports.ReportQuestion;
import org.candour.application.reviews.reports.ReportSection;
import org.candour.application.reviews.reports.ReportView;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.time.LondonTime;
import org.candour.engine.family.FamilyMember;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Urls;
import org.candour.web.common.sections.PassageView;
import org.candour.web.common.sections.RecommendationFields;
import org.candour.web.common.sections.SectionEditor;

/**
 * View model of the section editor for a review's report.
 *
 * @param draft the text that the record gives, if it differs from the saved text
 * @param warning what saving does to a sign-off; empty if nothing
 * @param recommendations those in the open section that can become actions
 * @param suggested what the text offers as recommendations
 * @param listedIn the id of the section that holds the recommendations; empty if none does
 */
public record ReportEditorPage(
    CaseHeader head,
    ReportSummary summary,
    String dueDate,
    SectionEditor editor,
    String draft,
    String warning,
    List<String> recommendations,
    List<String> suggested,
    String listedIn,
    SignOffPanel signOff,
    TextCheckPanel check) {

  public static ReportEditorPage of(ReportView report, String id) {
    CaseView view = report.caseView();
    ReportSection section = report.section(id).orElseThrow(NotFoundException::new);
    List<String> withoutActions =
        ActionView.canManagePlan(view) ? report.recommendationsWithoutActions() : List.of();
    return new ReportEditorPage(
        CaseHeader.of(view, "/report"),
        ReportSummary.of(view, report.review()).orElseThrow(),
        ReportPage.dueDate(report),
        editor(report, id),
        section.draft().equals(section.text()) ? "" : section.draft(),
        warning(report),
        Stream.concat(section.recommendations().stream(), suggested(report, section).stream())
            .filter(withoutActions::contains)
            .toList(),
        suggested(report, section),
        report.template().sections().stream()
            .filter(report.template()::listsRecommendations)
            .map(ReportTemplate.Section::id)
            .findFirst()
            .orElse(""),
        SignOffPanel.of(report),
        TextCheckPanel.of(report));
  }

  static List<SectionEditor.Entry> outline(ReportView report) {
    return report.sections().stream()
        .map(section -> new SectionEditor.Entry(section.id(), section.heading(), section.gaps()))
        .toList();
  }

  static SectionEditor editor(ReportView report, String id) {
    CaseView view = report.caseView();
    ReportSection section = report.section(id).orElseThrow(NotFoundException::new);
    String caseUrl = CaseHeader.url(view.caller(), view.reference());
    String url = ReportSummary.url(caseUrl, report.review().review());
    Map<String, String> destinations = new HashMap<>(Map.of("actions", url + "/actions"));
    if (view.caller().canManageCases()) {
      destinations.put("history", caseUrl + "/history");
      if (section.template().shows().contains(ReportTemplate.Listing.FAMILY)) {
        List<FamilyMember> subjects = view.family().subjects();
        destinations.put(
            "family",
            caseUrl
                + (subjects.size() > 1
                    ? "/family/list"
                    : Urls.of("family", "members", subjects.get(0).id())));
      }
    }
    SectionEditor editor =
        new SectionEditor(
                url,
                outline(report),
                new SectionEditor.Open(
                    id,
                    section.heading(),
                    section.template().hint().orElse(""),
                    section.content().asMarkdown(),
                    section.revision(),
                    section
                        .edit()
                        .map(act -> act.name() + ", " + LondonTime.format(act.at()))
                        .orElse(""),
                    report.canEdit(),
                    PassageView.of(section.listed()),
                    section.questions().stream()
                        .filter(ReportQuestion::needsBox)
                        .map(ReportEditorPage::answer)
                        .toList()),
                report.sources().stream()
                    .map(
                        source ->
                            new SectionEditor.Source(
                                source.id(),
                                source.from(),
                                source.about(),
                                source.text(),
                                source.quotation(),
                                source.suits(id)))
                    .toList(),
                destinations)
            .with(ReportPage.challenges(report));
    return report.template().listsRecommendations(section.template())
        ? editor.listing(
            new RecommendationFields(section.recommendations(), suggested(report, section)))
        : editor;
  }

  /** The section that holds the list gathers the suggestions of all. */
  private static List<String> suggested(ReportView report, ReportSection open) {
    List<ReportSection> sections =
        report.template().listsRecommendations(open.template()) ? report.sections() : List.of(open);
    return sections.stream()
        .flatMap(section -> report.suggestedRecommendations(section).stream())
        .distinct()
        .toList();
  }

  private static String warning(ReportView report) {
    return switch (report.state()) {
      case SIGNED_OFF ->
          "This report has been signed off. If you change it, it must be signed off again.";
      case AWAITING_SIGN_OFF ->
          report.staysWithEditor()
              ? ""
              : "This report is with its signer. If you change it, you must send it for sign-off again.";
      case DRAFT, CHANGES_REQUESTED -> "";
    };
  }

  private static SectionEditor.Answer answer(ReportQuestion question) {
    return new SectionEditor.Answer(
        ReportEvent.ReportSectionSaved.ANSWER + question.id(),
        question.label(),
        question.hint().orElse(""),
        !question.required(),
        question.answer());
  }
}
