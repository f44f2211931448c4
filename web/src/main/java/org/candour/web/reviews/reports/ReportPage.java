package org.candour.web.reviews.reports;

import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.reports.ReportSection;
import org.candour.application.reviews.reports.ReportText;
import org.candour.application.reviews.reports.ReportView;
import org.candour.document.pdf.Passage;
import org.candour.domain.form.Option;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.reports.ReportStatus;
import org.candour.engine.reports.ReportTask;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Link;
import org.candour.web.common.SafeHtml;
import org.candour.web.common.Urls;

/**
 * View model of a review's report, with the next thing to do about it.
 *
 * @param stage selects the panel above the report: one of the {@link Stage} names
 * @param status a sentence on where the report is
 * @param missing links to the required sections that are still empty
 * @param letterheadHref the URL for setting the letterhead; empty if the user cannot
 */
public record ReportPage(
    CaseHeader head,
    ReportSummary summary,
    String stage,
    String status,
    String requestedChanges,
    boolean outdated,
    boolean signOffLapsed,
    List<Link> missing,
    Signers signers,
    Sending sending,
    long submission,
    List<Section> sections,
    String letterheadHref) {

  /** What the page offers. */
  enum Stage {
    /** The decision is outstanding, so the report can only be drafted. */
    UNDECIDED,
    /** The user edits the report and sends it for sign-off. */
    EDIT,
    /** The user is the chair who has to sign it off. */
    SIGN,
    /** Another person has to act. */
    WAIT,
    SIGNED
  }

  /**
   * Who can sign the report off.
   *
   * @param people those it can be sent to; empty if the user cannot send it now
   * @param onlySelf whether the user is the only one
   * @param chairUnavailable whether the person it was sent to no longer can
   */
  public record Signers(List<Option> people, boolean onlySelf, boolean chairUnavailable) {}

  /**
   * When and where the report is to be sent.
   *
   * @param steps the step that records sending it, while that is outstanding
   */
  public record Sending(String dueDate, String address, List<Link> steps) {}

  /**
   * One section.
   *
   * @param href the URL for editing it; empty if the user cannot
   * @param source where the text comes from
   */
  public record Section(
      String id,
      String heading,
      String href,
      String source,
      boolean missing,
      boolean empty,
      List<Passage.Table> leadingTables,
      List<SafeHtml> genogram,
      List<ReportText.Paragraph> paragraphs,
      List<Passage.Table> trailingTables,
      String editLabel) {}

  static ReportPage of(ReportView report) {
    CaseView view = report.caseView();
    ReportSummary summary = ReportSummary.of(view, report.review()).orElseThrow();

    return new ReportPage(
        CaseHeader.of(view, "/report"),
        summary,
        stage(report).name(),
        status(report),
        report.requestedChanges().orElse(""),
        report.outdated(),
        report.status().signOffLapsed(),
        report.missingSections().stream()
            .map(section -> Link.to(section.heading(), editUrl(summary, section)))
            .toList(),
        signers(report),
        sending(report),
        report.submission().orElse(0L),
        report.sections().stream().map(section -> section(report, summary, section)).toList(),
        view.caller().canManageSettings() ? LetterheadPage.url(view.caller()) : "");
  }

  private static Signers signers(ReportView report) {
    List<Option> people =
        report.signers().stream()
            .map(person -> new Option(person.value(), report.nameOf(person)))
            .toList();
    return new Signers(
        report.canSubmit() ? people : List.of(),
        report.signers().equals(List.of(report.reader())),
        report
            .status()
            .awaitedChair()
            .filter(chair -> !report.signers().contains(chair))
            .isPresent());
  }

  private static Sending sending(ReportView report) {
    return new Sending(
        ReportTask.dueDate(report.review(), report.template()).map(LondonTime::format).orElse(""),
        report.template().address().orElse(""),
        sendingSteps(report));
  }

  private static Stage stage(ReportView report) {
    if (report.state() == ReportStatus.State.SIGNED_OFF) {
      return Stage.SIGNED;
    }
    if (!report.decided()) {
      return Stage.UNDECIDED;
    }
    if (report.canSignOff()) {
      return Stage.SIGN;
    }
    return report.canEdit() && report.status().awaitedChair().isEmpty() ? Stage.EDIT : Stage.WAIT;
  }

  private static String status(ReportView report) {
    if (report.signOff().isPresent()) {
      ReportView.Act signOff = report.signOff().get();
      return "Signed off by " + signOff.name() + " on " + day(signOff) + ".";
    }
    if (report.returned().isPresent()) {
      ReportView.Act returned = report.returned().get();
      return returned.name() + " asked for changes on " + day(returned) + ".";
    }
    return report
        .status()
        .awaitedChair()
        .map(chair -> "Sent to " + report.nameOf(chair) + " for sign-off.")
        .orElse("The business unit has not sent this draft for sign-off yet.");
  }

  private static String day(ReportView.Act act) {
    return LondonTime.format(LondonTime.dayOf(act.at()));
  }

  private static List<Link> sendingSteps(ReportView report) {
    CaseView view = report.caseView();
    String review = report.review().review();
    String steps = CaseHeader.stepsUrl(CaseHeader.url(view.caller(), view.reference()), review);
    return report.template().sentAt().stream()
        .flatMap(id -> report.review().step(id).stream())
        .filter(step -> step.state() == StepStatus.State.OPEN)
        .map(step -> step.step().id())
        .filter(report::canRecordSending)
        .map(id -> Link.to("Record that the report was sent", steps + Urls.of(id, "do")))
        .toList();
  }

  static String editUrl(ReportSummary summary, ReportSection section) {
    return summary.href() + Urls.of("sections", section.id());
  }

  private static Section section(ReportView report, ReportSummary summary, ReportSection section) {
    String add = section.isEmpty() ? "Write this section" : "Add text";
    return new Section(
        section.id(),
        section.heading(),
        report.canEdit() ? editUrl(summary, section) : "",
        section
            .edit()
            .map(act -> "Edited by " + act.name() + ", " + day(act))
            .orElse(section.isEmpty() ? "" : "From the case record"),
        section.isMissing(),
        section.isEmpty(),
        section.leadingTables(),
        section.genogram().map(drawing -> new SafeHtml(drawing.toSvg())).stream().toList(),
        ReportText.paragraphs(section.text()),
        section.trailingTables(),
        section.text().isEmpty() ? add : "Edit");
  }
}
