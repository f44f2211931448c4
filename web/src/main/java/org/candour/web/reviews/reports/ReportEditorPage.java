package org.candour.web.reviews.reports;

import jakarta.ws.rs.NotFoundException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.common.sections.ReportText;
import org.candour.application.common.sections.SectionGap;
import org.candour.application.reviews.reports.ReportBox;
import org.candour.application.reviews.reports.ReportQuestion;
import org.candour.application.reviews.reports.ReportSection;
import org.candour.application.reviews.reports.ReportSource;
import org.candour.application.reviews.reports.ReportView;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.rule.Plural;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.reports.ReportBoxIds;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ReviewUrls;
import org.candour.web.common.Link;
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
 */
public record ReportEditorPage(
    CaseHeader head,
    ReportSummary summary,
    String dueDate,
    SectionEditor editor,
    String draft,
    String warning,
    DecisionDoubts doubts,
    String change,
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
        differsFromDraft(section) ? draft(section) : "",
        warning(report),
        DecisionDoubts.of(report),
        Optional.ofNullable(report.unchecked().needs().get(id)).map(check::describe).orElse(""),
        SignOffPanel.of(report),
        check);
  }

  private static String draft(ReportSection section) {
    return Stream.concat(
            section.boxes().others().stream()
                .filter(box -> !ReportBoxIds.isAgency(box.id()))
                .map(box -> ReportText.markdown(box.recorded()).asPlain()),
            Stream.of(section.draft()))
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining("\n\n"));
  }

  private static boolean differsFromDraft(ReportSection section) {
    return !section.boxes().text().asPlain().equals(section.boxes().recorded().asPlain())
        || section.boxes().others().stream()
            .anyMatch(box -> !box.recorded().isEmpty() && !box.recorded().equals(box.text()))
        || section.questions().stream()
            .anyMatch(
                question ->
                    !question.draft().isEmpty()
                        && !question.draft().equals(section.shownAnswer(question)));
  }

  static List<SectionEditor.Entry> outline(ReportView report) {
    return report.sections().stream()
        .map(
            section ->
                new SectionEditor.Entry(
                    section.id(),
                    section.heading(),
                    marks(report, section),
                    awaitsWriting(section)))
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
        toAnswer += section.shownAnswer(question).isEmpty() ? 1 : 0;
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

  /** Whether “Save and continue” stops at it, although it does not hold the report back. */
  private static boolean awaitsWriting(ReportSection section) {
    return section.gaps().contains(SectionGap.unwritten(false))
        || section.boxes().others().stream().anyMatch(ReportBox::awaitsAuthor)
        || !section.boxes().recommendations().isEmpty()
        || (section.revision() == 0
            && section.questions().stream()
                .anyMatch(question -> section.shownAnswer(question).isEmpty()));
  }

  static SectionEditor editor(ReportView report, String id) {
    CaseView view = report.caseView();
    ReportSection section = report.section(id).orElseThrow(NotFoundException::new);
    String caseUrl = CaseHeader.url(view);
    String url = ReviewUrls.report(caseUrl, report.review().review());
    Map<String, String> destinations = new HashMap<>();
    destinations.put("comments", ReportCommentsPage.url(report));
    boolean lists = report.template().listsRecommendations(section.template());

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
                    section.boxes().text().asMarkdown(),
                    section.revision(),
                    report.canEdit(),
                    (section.offersDraftAnswers() || !section.boxes().recommendations().isEmpty())
                        && report.submission().isEmpty(),
                    PassageView.of(section.listing()),
                    Stream.concat(
                            section.questions().stream().map(question -> answer(section, question)),
                            section.boxes().others().stream().map(box -> answer(box, caseUrl)))
                        .toList()),
                report.sources().stream().map(source -> source(section, source)).toList(),
                destinations)
            .with(ReportPage.challenges(report));
    List<String> recommendations =
        section.recommendations().isEmpty() && report.submission().isEmpty()
            ? section.boxes().recommendations()
            : section.recommendations();
    return lists ? editor.listing(new RecommendationFields(recommendations)) : editor;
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
    return new SectionEditor.Answer(
        SectionInput.ANSWER + question.id(),
        question.label(),
        question.hint().orElse(""),
        // A section that is required needs its only question answered, unless it has other text.
        !question.required()
            && !(section.questions().size() == 1 && section.boxes().text().isEmpty()),
        section.shownAnswer(question),
        question.listed());
  }

  private static SectionEditor.Answer answer(ReportBox box, String caseUrl) {
    return new SectionEditor.Answer(
        SectionInput.ANSWER + box.id(),
        box.label(),
        box.hint(),
        box.id().equals(ReportBoxIds.SUMMARY),
        box.text(),
        false,
        box.files().entrySet().stream()
            .map(file -> Link.to(file.getValue(), caseUrl + Urls.of("files", file.getKey())))
            .toList(),
        box.choices());
  }
}
