package org.candour.web.reviews.reports;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.sections.SectionGap;
import org.candour.application.reviews.actions.ActionView;
import org.candour.application.reviews.reports.PrintedSection;
import org.candour.application.reviews.reports.ReportSending;
import org.candour.application.reviews.reports.ReportView;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.time.LondonTime;
import org.candour.engine.documents.Gaps;
import org.candour.engine.reports.ReportStatus;
import org.candour.engine.reports.SendingRule;
import org.candour.engine.reports.SignedVersion;
import org.candour.engine.validation.Journal;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Urls;
import org.candour.web.common.challenges.ChallengeList;
import org.candour.web.common.form.FormView;
import org.candour.web.common.sections.PassageView;

/**
 * View model of a review's whole report, for reading, signing and sending it.
 *
 * @param stage selects the panel beside the report: one of the {@link Stage} names
 * @param sentOn the date on which it was sent; empty until then
 * @param sending the form that records sending it, while that is outstanding
 * @param actionsHref where its recommendations become actions; empty if there is nothing to do
 * @param letterheadHref the URL for setting the letterhead; empty if the user cannot
 */
public record ReportPage(
    CaseHeader head,
    ReportSummary summary,
    String stage,
    SignOffPanel signOff,
    TextCheckPanel check,
    boolean outdated,
    DecisionDoubts doubts,
    ChallengeList challenges,
    long submission,
    String dueDate,
    String sentOn,
    List<SendingForm.View> sending,
    String subtitle,
    List<PassageView> opening,
    List<Section> sections,
    String actionsHref,
    String letterheadHref) {

  /** What the page offers. */
  enum Stage {
    /** The user is writing it, and this is its preview. */
    EDIT,
    /** The user is the chair who has to sign it off. */
    SIGN,
    /** Another person has to act. */
    WAIT,
    SIGNED
  }

  /**
   * One section.
   *
   * @param href the URL for editing it; empty if the user cannot
   */
  public record Section(
      String id, String heading, String href, List<PassageView> passages, List<SectionGap> gaps) {
    private static final Passage LEFT_OUT =
        new Passage.Note(
            "This heading is left out of the report, because it is empty or its text is on page 1.");

    static Section of(PrintedSection printed, String href, List<SectionGap> gaps) {
      return new Section(
          printed.section().id(),
          printed.heading(),
          href,
          printed.isLeftOut()
              ? PassageView.of(List.of(LEFT_OUT))
              : PassageView.of(printed.section().printed()),
          gaps);
    }
  }

  public static ReportPage of(ReportView report, FormView form) {
    CaseView view = report.caseView();
    ReportSummary summary = ReportSummary.of(view, report.review()).orElseThrow();
    return new ReportPage(
        CaseHeader.of(view, "/report"),
        summary,
        stage(report).name(),
        SignOffPanel.of(report),
        TextCheckPanel.of(report),
        report.outdated(),
        DecisionDoubts.of(report),
        challenges(report),
        report.submission().orElse(0L),
        dueDate(report),
        sentOn(report),
        ReportSending.of(report).map(sending -> SendingForm.view(sending, form)).stream().toList(),
        report.opening().subtitle(),
        PassageView.of(report.opening().passages()),
        PrintedSection.of(report.sections()).stream()
            .filter(
                printed ->
                    !printed.isLeftOut() || report.canEdit() || !printed.section().gaps().isEmpty())
            .map(
                printed ->
                    Section.of(
                        printed,
                        report.canEdit()
                            ? summary.href() + Urls.of("sections", printed.section().id())
                            : "",
                        printed.section().gaps()))
            .toList(),
        ActionView.canManagePlan(view) && report.hasRecommendationsOutsidePlan()
            ? summary.href() + "/actions"
            : "",
        view.caller().canManageSettings() ? LetterheadPage.url(view.caller()) : "");
  }

  public boolean hasGaps() {
    return isChallenged() || sections.stream().anyMatch(section -> !section.gaps().isEmpty());
  }

  static String dueDate(ReportView report) {
    return SendingRule.dueDate(report.review(), report.template())
        .map(LondonTime::format)
        .orElse("");
  }

  /** What was sent before this version existed was something else. */
  private static String sentOn(ReportView report) {
    List<JournalEntry> history = report.caseView().history();
    if (report.state() == ReportStatus.State.SIGNED_OFF) {
      Optional<LocalDate> sent =
          SignedVersion.current(report.review(), history).flatMap(SignedVersion::sentOn);
      if (sent.isPresent()) {
        return LondonTime.format(sent.get());
      }
    } else if (!report.signedVersions().isEmpty()) {
      return ""; // the list of versions says which was sent
    }
    long version = report.status().response().map(JournalEntry::sequence).orElse(0L);
    return report
        .review()
        .stepsSending(report.template())
        .filter(
            step ->
                step.sequence().orElse(0L) > version
                    && !Gaps.lacksReport(report.review(), step, Journal.of(history)))
        .flatMap(step -> step.met().stream())
        .findFirst()
        .map(when -> LondonTime.format(when.day()))
        .orElse("");
  }

  static Stage stage(ReportView report) {
    if (report.state() == ReportStatus.State.SIGNED_OFF) {
      return Stage.SIGNED;
    }
    if (report.canSignOff()) {
      return Stage.SIGN;
    }
    return report.canEdit() && report.status().awaitedChair().isEmpty() ? Stage.EDIT : Stage.WAIT;
  }

  public boolean isChallenged() {
    return !challenges.unanswered().cards().isEmpty();
  }

  static ChallengeList challenges(ReportView report) {
    return ChallengeList.of(report.caseView())
        .where(challenge -> challenge.concernsReport(report.review().review()));
  }
}
