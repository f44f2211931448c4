package org.candour.web.reviews.reports;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.reports.PrintedSection;
import org.candour.application.reviews.reports.ReportCommentsView;
import org.candour.application.reviews.reports.ReportView;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.documents.Comments;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ReviewUrls;
import org.candour.web.common.Link;
import org.candour.web.common.form.Question;
import org.candour.web.common.sections.PassageView;
import org.candour.web.reviews.comments.CommentThread;

/**
 * View model of the comments on a review's report, beside the copy that was sent.
 *
 * @param copyTitle names the copy; empty if none has been sent
 * @param others the other copies
 * @param asked who can comment, in a phrase; empty if no one can
 */
public record ReportCommentsPage(
    CaseHeader head,
    String title,
    String action,
    String reportHref,
    String copyTitle,
    String subtitle,
    List<PassageView> opening,
    List<ReportPage.Section> sections,
    List<Link> others,
    CommentThread thread,
    boolean canSend,
    String asked) {

  static ReportCommentsPage of(ReportCommentsView view) {
    ReportView report = view.report();
    String caseUrl = CaseHeader.url(report.caseView());
    String url = url(report);
    Optional<ReportCommentsView.Copy> copy = view.copy();
    Comments comments = report.comments();
    return new ReportCommentsPage(
        CaseHeader.of(report.caseView(), "/report"),
        "Comments on the " + report.template().nameInSentence(),
        url,
        ReviewUrls.report(caseUrl, report.review().review()),
        copy.map(shown -> name(shown.round())).orElse(""),
        copy.map(ReportCommentsView.Copy::subtitle).orElse(""),
        PassageView.of(copy.map(ReportCommentsView.Copy::opening).orElse(List.of())),
        copy.stream()
            .flatMap(shown -> PrintedSection.of(shown.sections()).stream())
            .filter(printed -> !printed.isLeftOut())
            .map(printed -> ReportPage.Section.of(printed, "", List.of()))
            .toList(),
        comments.rounds().stream()
            .filter(
                round -> copy.filter(shown -> shown.version() == round.event().version()).isEmpty())
            .map(round -> Link.to(name(round), url + "?version=" + round.event().version()))
            .toList(),
        CommentThread.of(
            comments.rounds().stream()
                .map(
                    round ->
                        CommentThread.circulation(round, "the deciding group", view.awaited(round)))
                .toList(),
            comments.all(),
            reader(report),
            view.canComment() ? List.of(replyForm(view)) : List.of()),
        report.canSendForComment(),
        view.asked().isEmpty()
            ? ""
            : Sentence.and(view.asked().stream().map(report::nameOf).toList()));
  }

  static String url(ReportView report) {
    return ReviewUrls.document(
        CaseHeader.url(report.caseView()), report.review().review(), CommentEvent.REPORT);
  }

  static CommentThread.Reader reader(ReportView report) {
    return new CommentThread.Reader(
        report.caseView().framework(),
        entry -> report.nameOf(entry.metadata().by().person()),
        comment -> ReportCommentsView.isOnReplacedVersion(report, comment),
        report.canEdit());
  }

  private static String name(Comments.Round round) {
    return "Version "
        + round.event().version()
        + ", sent on "
        + LondonTime.format(LondonTime.dayOf(round.entry().metadata().recorded()));
  }

  private static CommentThread.ReplyForm replyForm(ReportCommentsView view) {
    String version = Integer.toString(view.copy().orElseThrow().version());
    CaseView inCase = view.report().caseView();
    return new CommentThread.ReplyForm(
        List.of(new Question.Pick(version, "Version " + version, true)),
        inCase.caller().canActForOthers() ? CommentThread.agencies(inCase.framework()) : List.of(),
        view.canDecline());
  }
}
