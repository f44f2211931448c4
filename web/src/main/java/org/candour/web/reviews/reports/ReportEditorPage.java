package org.candour.web.reviews.reports;

import jakarta.ws.rs.NotFoundException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.sections.SectionGap;
import org.candour.application.reviews.actions.ActionView;
import org.candour.application.reviews.reports.ReportQuestion;
import org.candour.application.reviews.reports.ReportSection;
import org.candour.application.reviews.reports.ReportSource;
import org.candour.application.reviews.reports.ReportView;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.rule.Plural;
import org.candour.engine.family.FamilyMember;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ReviewUrls;
import org.candour.web.common.Urls;
import org.candour.web.common.sections.PassageView;
import org.candour.web.common.sections.RecommendationFields;
import org.candour.web.common.sections.SectionEditor;
import org.candour.web.common.sections.SectionInput;

/**
 * View model of the section editor for a review's report.
 *
 * @param draft the text that the record gives, if it differs from what the boxes hold
 * @param warning what saving does to a sign-off; empty if nothing
 * @param change why the open section has to be checked; empty if it does not
 * @param amendable whether it prints the record's text without a box
 */
public record ReportEditorPage(
    CaseHeader head,
    ReportSummary summary,
    String dueDate,
    SectionEditor editor,
    String draft,
    String warning,
    String change,
    boolean amendable,
    SignOffPanel signOff,
    TextCheckPanel check) {

  public static ReportEditorPage of(ReportView report, String id) {
    CaseView view = report.caseView();
    ReportSection section = report.section(id).orElseThrow(NotFoundException::new);
    TextCheckPanel check = TextCheckPanel.of(report);
    return new ReportEditorPage(
        CaseHeader.of(view, "/report/sections"),
        ReportSummary.of(view, report.review()).orElseThrow(),
        ReportPage.dueDate(report),
        editor(report, id),
        differsFromDraft(section) ? section.draft() : "",
        warning(report),
        Optional.ofNullable(report.unchecked().needs().get(id)).map(check::describe).orElse(""),
        !section.recordedText().isEmpty(),
        SignOffPanel.of(report),
        check);
  }

  private static boolean differsFromDraft(ReportSection section) {
    if (section.needsTextBox()) {
      return !section.draft().equals(section.text());
    }
    return !section.recordedText().equals(section.besideAnswers())
        || section.questions().stream()
            .anyMatch(
                question ->
                    !question.draft().isEmpty()
                        && !question.draft().equals(shown(section, question)));
  }

  static List<SectionEditor.Entry> outline(ReportView report) {
    return report.sections().stream()
        .map(
            section ->
                new SectionEditor.Entry(section.id(), section.heading(), marks(report, section)))
        .toList();
  }

  /** The boxes and the notice show which questions are open and what to check, so one mark does. */
  private static List<SectionGap> marks(ReportView report, ReportSection section) {
    List<SectionGap> marks = new ArrayList<>(section.gaps());
    boolean toCheck = report.unchecked().gap(section.id()).filter(marks::remove).isPresent();
    int toAnswer = 0;
    for (ReportQuestion question : section.questions()) {
      if (question.gap(section.recommendations()).filter(marks::remove).isPresent()
          && question.required()) {
        toCheck = true;
        toAnswer += shown(section, question).isEmpty() ? 1 : 0;
      }
    }
    if (toAnswer > 0) {
      marks.remove(SectionGap.unwritten(true));
      marks.add(0, new SectionGap(Plural.count(toAnswer, "question") + " to answer", true));
    } else if (toCheck) {
      marks.add(0, new SectionGap("To check", true));
    }
    return marks;
  }

  private static String shown(ReportSection section, ReportQuestion question) {
    return section.offersDraftAnswers() && question.answer().isEmpty()
        ? question.draft()
        : question.answer();
  }

  static SectionEditor editor(ReportView report, String id) {
    CaseView view = report.caseView();
    ReportSection section = report.section(id).orElseThrow(NotFoundException::new);
    String caseUrl = CaseHeader.url(view);
    String url = ReviewUrls.report(caseUrl, report.review().review());
    Map<String, String> destinations = new HashMap<>();
    boolean lists = report.template().listsRecommendations(section.template());
    if (lists && ActionView.canManagePlan(view)) {
      destinations.put("actions", url + "/actions");
    }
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
                    section.needsTextBox() ? section.content().asMarkdown() : "",
                    section.revision(),
                    report.canEdit() && section.needsTextBox(),
                    section.offersDraftAnswers() && report.submission().isEmpty(),
                    PassageView.of(section.listed()),
                    section.questions().stream()
                        .map(question -> answer(section, question))
                        .toList()),
                report.sources().stream().map(source -> source(section, source)).toList(),
                destinations)
            .with(ReportPage.challenges(report));
    return lists ? editor.listing(new RecommendationFields(section.recommendations())) : editor;
  }

  private static SectionEditor.Source source(ReportSection section, ReportSource source) {
    boolean suggested = source.suits(section.id());
    return new SectionEditor.Source(
        source.id(),
        source.from(),
        suggested ? source.date() : source.about(),
        source.text(),
        source.quotation(),
        suggested,
        section.questions().stream()
            .filter(question -> question.sources().contains(source.question()))
            .map(
                question ->
                    question.listed()
                        ? RecommendationFields.NEW
                        : SectionInput.ANSWER + question.id())
            .findFirst()
            .orElse(""));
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

  private static SectionEditor.Answer answer(ReportSection section, ReportQuestion question) {
    boolean only = section.questions().size() == 1;
    return new SectionEditor.Answer(
        SectionInput.ANSWER + question.id(),
        question.label(),
        question.hint().or(() -> section.template().hint().filter(hint -> only)).orElse(""),
        // A section that is required needs its only question answered, unless it has other text.
        !question.required() && !(only && section.recordedText().isEmpty()),
        shown(section, question),
        question.listed());
  }
}
