package org.candour.web.assurance.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.assurance.audit.AuditView;
import org.candour.application.assurance.audit.PromisedImprovement;
import org.candour.application.reviews.actions.ActionView;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.engine.audit.Audit;
import org.candour.engine.audit.AuditSubject;
import org.candour.engine.audit.UrgentConcern;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Urls;

/**
 * View model of an audit's own page: its set-up, the reader's forms and the results.
 *
 * @param missing what must be added or done before it can be sent
 * @param requestUrl where the business unit asks agencies; empty for others, or until it is ready
 */
public record AuditPage(
    CaseHeader head,
    AuditUrls urls,
    boolean hasSubjects,
    boolean sent,
    boolean canEdit,
    boolean showsConcerns,
    long openConcerns,
    List<String> missing,
    String requestUrl,
    List<OwnForms> own,
    List<AuditSubject> subjects,
    boolean readsAll,
    boolean hasReport,
    AuditGrid grid,
    List<Promise> promises,
    List<QuestionSummary> questions) {

  /**
   * The forms of an agency that the reader answers for.
   *
   * @param resend whether every form is in, but the return has been asked for again
   */
  public record OwnForms(String agency, boolean resend, List<AuditGrid.Cell> forms) {}

  /**
   * A promised improvement.
   *
   * @param addUrl the form that adds it to the action plan; empty if the reader cannot, or it is
   *     there
   */
  public record Promise(
      String organisation, String standard, String text, boolean planned, String addUrl) {}

  /** A question, with the count for each grade or a sentence about its answers. */
  public record QuestionSummary(
      int number,
      String text,
      String kind,
      String href,
      String summary,
      List<AuditView.GradeCount> counts) {}

  static AuditPage of(AuditView view, String gradeWanted) {
    Audit audit = view.audit();
    List<String> missing = new ArrayList<>(audit.missing());
    view.review()
        .requestBlockers(audit.rules().returns())
        .forEach(blocker -> missing.add(blocker.message()));
    return new AuditPage(
        CaseHeader.of(view.caseView(), "/audit"),
        AuditUrls.of(view),
        audit.rules().hasSubjects(),
        audit.isSent(),
        view.canEdit(),
        view.offersConcerns(),
        audit.concerns().stream().filter(UrgentConcern::isOpen).count(),
        missing,
        view.canRequest() && missing.isEmpty() ? requestUrl(view) : "",
        view.agencies().stream()
            .filter(AuditView.Party::own)
            .map(agency -> ownForms(view, agency))
            .toList(),
        audit.subjects(),
        view.readsAll(),
        view.hasReport(),
        AuditGrid.of(view, gradeWanted),
        view.promises().stream().map(promise -> promise(view, promise)).toList(),
        audit.questions().stream().map(question -> summary(view, question)).toList());
  }

  private static Promise promise(AuditView view, PromisedImprovement promise) {
    return new Promise(
        promise.organisation().name(),
        promise.standard().text(),
        promise.text(),
        promise.planned(),
        promise.planned() || !ActionView.canManagePlan(view.caseView())
            ? ""
            : CaseHeader.url(view.caseView())
                + "/actions/add?organisation="
                + Urls.encode(promise.organisation().id())
                + "&standard="
                + Urls.encode(promise.standard().id()));
  }

  private static String requestUrl(AuditView view) {
    return CaseHeader.url(view.caseView())
        + Urls.of("reviews", view.review().review(), "agencies")
        + "?step="
        + Urls.encode(view.audit().rules().returns());
  }

  private static OwnForms ownForms(AuditView view, AuditView.Party agency) {
    return new OwnForms(
        agency.name(),
        agency.owes() && view.audit().unanswered(agency.id()).isEmpty(),
        AuditGrid.forms(view, agency, Optional.empty()));
  }

  static QuestionSummary summary(AuditView view, AuditQuestion question) {
    List<AuditView.Reply> replies = view.readsAll() ? view.replies(question) : List.of();
    boolean counted = !replies.isEmpty() && question.kind() == AuditQuestion.Kind.GRADED;
    return new QuestionSummary(
        AuditGrid.number(view.audit(), question),
        question.text(),
        question.kind().label(),
        replies.isEmpty() ? "" : AuditUrls.of(view).answers(question.id()),
        replies.isEmpty() || counted ? "" : view.describe(question),
        counted ? view.counts(question) : List.of());
  }
}
