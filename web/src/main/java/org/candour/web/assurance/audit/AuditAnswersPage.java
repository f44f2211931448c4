package org.candour.web.assurance.audit;

import java.util.List;
import org.candour.application.assurance.audit.AuditView;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Link;

/** View model of every answer to one question. */
public record AuditAnswersPage(
    CaseHeader head,
    AuditUrls urls,
    boolean hasSubjects,
    AuditPage.QuestionSummary question,
    List<Link> questions,
    List<Group> groups) {
  /** The answers about one subject. */
  public record Group(String title, List<AuditView.Reply> replies) {}

  static AuditAnswersPage of(AuditView view, AuditQuestion question) {
    AuditUrls urls = AuditUrls.of(view);
    List<AuditQuestion> all = view.audit().questions();
    List<AuditView.Reply> replies = view.replies(question);
    return new AuditAnswersPage(
        CaseHeader.of(view.caseView(), "/audit"),
        urls,
        view.audit().rules().hasSubjects(),
        AuditPage.summary(view, question),
        all.stream()
            .map(
                each ->
                    new Link(
                        "Question " + (all.indexOf(each) + 1),
                        urls.answers(each.id()),
                        each.equals(question)))
            .toList(),
        view.audit().topics().stream()
            .map(
                subject ->
                    new Group(
                        subject.title(),
                        replies.stream().filter(reply -> reply.subject().equals(subject)).toList()))
            .toList());
  }
}
