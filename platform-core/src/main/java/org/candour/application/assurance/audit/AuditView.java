package org.candour.application.assurance.audit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.audit.Audit;
import org.candour.engine.audit.AuditAnswer;
import org.candour.engine.audit.AuditSubject;
import org.candour.engine.audit.UrgentConcern;
import org.candour.engine.text.FrameworkNames;
import org.candour.engine.text.NameComparator;
import org.candour.engine.validation.Authority;

/**
 * An audit as one reader may see it.
 *
 * @param lead whether the reader sets it up, moderates it and answers its concerns
 * @param agencies the agencies whose forms the reader may see, by name
 * @param readsAll whether those are all the agencies that are asked
 */
public record AuditView(
    CaseView caseView,
    ReviewStatus review,
    Audit audit,
    boolean lead,
    List<Party> agencies,
    boolean readsAll) {
  /**
   * An agency that is asked.
   *
   * @param owes whether its return is outstanding
   * @param own whether the reader answers for it
   */
  public record Party(String id, String name, boolean owes, boolean own) {}

  /** One agency's answer to a question about one subject, with the moderation of it if any. */
  public record Reply(Party agency, AuditSubject subject, AuditAnswer own, AuditAnswer moderated) {}

  /** How many forms gave a grade, and how many have it after moderation. */
  public record GradeCount(String grade, long own, long moderated) {}

  static Optional<AuditView> of(RequestContext request, RequestContext.OpenedCase opened) {
    if (!opened.undeclared().isEmpty()) {
      return Optional.empty();
    }
    CaseView view = CaseService.currentView(request, opened);
    return view.assessment()
        .matter()
        .flatMap(review -> auditIn(view).map(audit -> of(request, view, review, audit)));
  }

  /** Returns the audit in a reader's view of a matter, if it is one. */
  public static Optional<Audit> auditIn(CaseView view) {
    return view.assessment()
        .matter()
        .flatMap(review -> Audit.of(review.type(), view.frameworks(), view.history()));
  }

  private static AuditView of(
      RequestContext request, CaseView view, ReviewStatus review, Audit audit) {
    Caller caller = request.caller();
    boolean lead =
        Audit.isLead(
            request.person(),
            review.type(),
            view.framework(),
            Authority.at(request.now(), request.data().history(), request.data().appointments()));
    Optional<StepStatus> returns = review.step(audit.rules().returns());
    List<Party> all =
        returns.stream()
            .flatMap(
                step ->
                    step.agencies().stream()
                        .map(
                            id ->
                                new Party(
                                    id,
                                    FrameworkNames.agency(caller.framework(), id),
                                    !step.byAgency().containsKey(id),
                                    !caller.canSeeAccessLog() && caller.agencies().contains(id))))
            .sorted(Comparator.comparing(Party::name, NameComparator.UK))
            .toList();
    boolean waits =
        returns.filter(step -> step.state() == StepStatus.State.OPEN).isPresent()
            && all.stream().anyMatch(party -> party.own() && party.owes());
    boolean readsAll = !view.isLimited() && (lead || !waits);
    return new AuditView(
        view,
        review,
        audit,
        lead,
        all.stream().filter(party -> readsAll || party.own()).toList(),
        readsAll);
  }

  public Optional<Party> agency(String id) {
    return agencies.stream().filter(party -> party.id().equals(id)).findFirst();
  }

  /**
   * Whether the reader can fill in an agency's forms. The business unit records those that it
   * receives.
   */
  public boolean answersFor(Party agency) {
    return agency.own() || caseView.caller().inBusinessUnit();
  }

  /** Whether the reader can moderate an organisation's self-assessment now. */
  public boolean moderates(Party agency) {
    return lead
        && !agency.own()
        && !audit.gradedQuestions().isEmpty()
        && audit.form(agency.id(), AuditSubject.SELF).isPresent();
  }

  /** Returns the answers that have been sent to a question, by subject and then by agency. */
  public List<Reply> replies(AuditQuestion question) {
    List<Reply> replies = new ArrayList<>();
    for (AuditSubject subject : audit.topics()) {
      for (Party agency : agencies) {
        audit
            .form(agency.id(), subject.id())
            .ifPresent(
                form ->
                    replies.add(
                        new Reply(
                            agency,
                            subject,
                            form.to(question),
                            audit
                                .moderation(agency.id())
                                .map(moderation -> moderation.to(question))
                                .orElse(AuditAnswer.BLANK))));
      }
    }
    return replies;
  }

  /** Counts the answers to a graded question, in the order of the scale. */
  public List<GradeCount> counts(AuditQuestion question) {
    List<Reply> replies = replies(question);
    return Stream.concat(audit.grades().stream(), Stream.of(AuditAnswer.NO_INFORMATION))
        .map(
            grade ->
                new GradeCount(
                    grade,
                    replies.stream().filter(reply -> reply.own().answer().equals(grade)).count(),
                    replies.stream()
                        .filter(reply -> reply.moderated().answer().equals(grade))
                        .count()))
        .toList();
  }

  /** Whether the reader can change the questions and subjects, and follow up concerns. */
  public boolean canEdit() {
    return lead && isWritable();
  }

  /** Whether the reader can ask agencies for their forms. */
  public boolean canRequest() {
    return caseView.caller().canChangeCases();
  }

  /** Whether the reader can save a moderation of an organisation's self-assessment. */
  public boolean canModerate(Party agency) {
    return moderates(agency) && isWritable();
  }

  public boolean canRaiseConcern(Party agency) {
    return answersFor(agency) && isWritable();
  }

  /** Whether the reader can still say who a concern was shared with. */
  public boolean canRecordSharing(UrgentConcern concern) {
    return isWritable()
        && concern.sharedWith().isEmpty()
        && (lead || agency(concern.agency()).filter(Party::own).isPresent());
  }

  public boolean canFollowUp(UrgentConcern concern) {
    return canEdit() && concern.isOpen();
  }

  /** Whether the reader has concerns to read, or could have one to raise. */
  public boolean offersConcerns() {
    return audit.isSent()
        && (lead || !audit.concerns().isEmpty() || agencies.stream().anyMatch(Party::own));
  }

  private boolean isWritable() {
    return !caseView.caller().closed();
  }
}
