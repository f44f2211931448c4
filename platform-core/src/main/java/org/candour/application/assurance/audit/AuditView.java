package org.candour.application.assurance.audit;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.domain.pathway.AuditReportTemplate;
import org.candour.engine.access.ReportAccess;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.audit.Audit;
import org.candour.engine.audit.AuditAnswer;
import org.candour.engine.audit.AuditSubject;
import org.candour.engine.audit.UrgentConcern;
import org.candour.engine.text.FrameworkNames;
import org.candour.engine.text.NameComparator;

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

  /**
   * One agency's answer to a question about one subject, with the moderation of it if any.
   *
   * @param erased whether the agency's form has been erased
   */
  public record Reply(
      Party agency, AuditSubject subject, AuditAnswer own, AuditAnswer moderated, boolean erased) {
    /** The moderated grade, or else the agency's own. */
    String grade() {
      return moderated.answer().isEmpty() ? own.answer() : moderated.answer();
    }
  }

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
        Audit.isLead(request.person(), review.type(), view.framework(), request.authority());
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
        && audit.form(agency.id(), AuditSubject.SELF).filter(form -> !form.isErased()).isPresent();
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
                            form.shown(question),
                            audit
                                .moderation(agency.id())
                                .map(moderation -> moderation.shown(question))
                                .orElse(AuditAnswer.BLANK),
                            form.isErased())));
      }
    }
    return replies;
  }

  /** Returns what the organisations have promised to improve, by organisation. */
  public List<PromisedImprovement> promises() {
    List<ActionStatus> actions = caseView.proposals().draft(caseView.assessment().plan()).actions();
    List<PromisedImprovement> promises = new ArrayList<>();
    for (Party agency : agencies) {
      Optional<Audit.Form> form = audit.form(agency.id(), AuditSubject.SELF);
      for (AuditQuestion standard : audit.gradedQuestions()) {
        String text = form.map(sent -> sent.to(standard).improvement()).orElse("");
        if (!text.isEmpty()) {
          boolean planned =
              actions.stream()
                  .filter(action -> action.agency().equals(agency.id()))
                  .anyMatch(action -> action.description().displayText().equals(text));
          promises.add(new PromisedImprovement(agency, standard, text, planned));
        }
      }
    }
    return promises;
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

  /** Says how many answered an open or numeric question, and the range of their numbers. */
  public String describe(AuditQuestion question) {
    List<Reply> replies = replies(question);
    long none = replies.stream().filter(reply -> reply.own().hasNoInformation()).count();
    long erased = replies.stream().filter(Reply::erased).count();
    String answered =
        (replies.size() - none - erased)
            + " answered"
            + (none == 0 ? "" : ", " + none + " with no information")
            + (erased == 0 ? "." : ", " + erased + " erased.");
    List<BigDecimal> numbers =
        replies.stream().flatMap(reply -> reply.own().number().stream()).sorted().toList();
    if (question.kind() != AuditQuestion.Kind.NUMERIC || numbers.isEmpty()) {
      return answered;
    }
    BigDecimal median =
        numbers
            .get((numbers.size() - 1) / 2)
            .add(numbers.get(numbers.size() / 2))
            .divide(BigDecimal.valueOf(2));
    return answered
        + " Lowest "
        + numbers.get(0).toPlainString()
        + ", median "
        + median.stripTrailingZeros().toPlainString()
        + ", highest "
        + numbers.get(numbers.size() - 1).toPlainString()
        + ".";
  }

  /** Returns the audit as these entries show it. */
  AuditView asIn(List<JournalEntry> entries) {
    return new AuditView(
        caseView,
        review,
        Audit.of(review.type(), caseView.frameworks(), entries).orElseThrow(),
        lead,
        agencies,
        readsAll);
  }

  /** Whether the reader may read a report that is drafted from it. Leads can start it early. */
  public boolean hasReport() {
    return readsAll
        && audit.isSent()
        && ReportAccess.isUnrestricted(review, caseView.papers(), caseView.unseen())
        && AuditReportTemplate.of(review.type())
            .flatMap(report -> review.step(report.step().id()))
            .filter(
                step ->
                    step.isDone()
                        ? wasSentFromDraft(step)
                        : lead || step.state() != StepStatus.State.WAITS)
            .isPresent();
  }

  /** Whether the report's latest version was written elsewhere, in place of the draft. */
  public boolean hasUploadedReport() {
    return lastVersionEvent(Long.MAX_VALUE).filter(FileEvent.class::isInstance).isPresent();
  }

  private boolean wasSentFromDraft(StepStatus step) {
    return step.sequence()
        .flatMap(this::lastVersionEvent)
        .filter(ReportEvent.class::isInstance)
        .isPresent();
  }

  /** The figures are frozen after each version that was printed from the draft. */
  private Optional<JournalEvent> lastVersionEvent(long before) {
    return caseView.history().stream()
        .filter(entry -> entry.sequence() < before)
        .map(JournalEntry::event)
        .filter(
            event ->
                event instanceof ReportEvent.ReportFiguresFrozen
                    || (event instanceof FileEvent.FileAttached file
                        && file.document()
                            .map(version -> version.id())
                            .equals(audit.rules().report())))
        .reduce((earlier, later) -> later);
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
