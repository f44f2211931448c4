package org.candour.application.messaging.mail;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.LoadedCase;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.AccessEngine;
import org.candour.engine.PeopleEngine;
import org.candour.engine.actions.ActionOwners;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.participants.PendingTask;
import org.candour.engine.tasks.CaseTasks;
import org.candour.engine.validation.Authority;

/**
 * Words notices and overdue alerts for the recipients named by the policy, who may not be involved
 * in the case. A recipient without access is given the reference, and is told whom to ask.
 */
record PolicyRecipientMailRenderer(
    Instant now, MailSender sender, OutboxRow row, String reference, LoadedCase loaded) {
  Optional<MailItem> render() {
    if (AccessEngine.access(loaded.caseFile()).excluded().containsKey(row.person())) {
      return Optional.empty();
    }
    Optional<MailItem> item =
        MailKind.of(row.kind()) == MailKind.NOTICE ? notice() : overdueAlert();
    return hasAccess() && mustDeclare() ? item.map(MailItem::withDeclarationFirst) : item;
  }

  private boolean hasAccess() {
    return loaded.accessOf(row.person()).open();
  }

  private boolean mustDeclare() {
    return !AccessEngine.outstandingDeclarations(
            loaded.caseFile(), loaded.assessment(), row.person())
        .isEmpty();
  }

  private MailItem item(String subject, String opening, MailItem.Link link, String... closing) {
    MailKind kind = MailKind.of(row.kind());
    return hasAccess()
        ? MailItem.of(kind, subject + " (" + reference + ")", opening, link, closing)
        : MailItem.of(
            kind,
            subject + " (" + reference + ")",
            opening,
            MailItem.Link.home(),
            "You do not have access to this case. To find out more, "
                + sender.contactPhrase()
                + ".");
  }

  private MailItem.Link caseLink(String text) {
    return MailItem.Link.to(text, "cases", reference);
  }

  /** Words a notice only while it is still to be sent and the person is still a recipient. */
  private Optional<MailItem> notice() {
    ReviewStepKey key = NoticeQueries.step(row);
    return loaded
        .assessment()
        .review(key.review())
        .flatMap(
            review ->
                review
                    .step(key.step())
                    .filter(step -> NoticeQueries.isStillToSend(step) && isRecipient(review, step))
                    .map(step -> notice(review, step.step())));
  }

  private boolean isRecipient(ReviewStatus review, StepStatus step) {
    return step.step() instanceof Step.Obligation duty
        && duty.recipients().stream()
            .anyMatch(
                owner ->
                    PeopleEngine.recipients(loaded.caseFile(), loaded.assessment(), review, owner)
                        .contains(row.person()));
  }

  private MailItem notice(ReviewStatus review, Step step) {
    String topic = NoticeQueries.topic(review, step);
    return announcedDecision(review, step)
        .filter(decision -> hasAccess())
        .map(decision -> decisionNotice(review, decision))
        .orElseGet(
            () ->
                item(
                    "For your information: " + topic.replaceFirst("\\.$", ""),
                    Sentence.withFullStop(topic),
                    caseLink("Open the case")));
  }

  /** Returns the decision that a notice to the agencies involved directly follows. */
  private static Optional<StepStatus> announcedDecision(ReviewStatus review, Step notice) {
    boolean toAgencies =
        notice instanceof Step.Obligation duty
            && duty.recipients().stream().anyMatch(Owner.ByAgency.class::isInstance);
    return notice.guard().after().stream()
        .flatMap(after -> review.step(after.step()).stream())
        .filter(
            step -> toAgencies && step.step() instanceof Step.Decision && step.met().isPresent())
        .findFirst();
  }

  private MailItem decisionNotice(ReviewStatus review, StepStatus decision) {
    CaseFile caseFile = loaded.caseFile();
    Authority authority = caseFile.authorityAt(now);
    ActionOwners owners = ActionOwners.of(caseFile, authority);
    List<LocalDate> actionsDue =
        loaded.assessment().plan().actions().stream()
            .filter(
                action ->
                    action.state().isOpen() && owners.isAssignedTo(row.person(), action, true))
            .map(ActionStatus::by)
            .sorted()
            .toList();
    CaseTasks tasks = new CaseTasks(caseFile, loaded.assessment());
    boolean hasTasks =
        loaded.derived().tasks().stream()
            .anyMatch(task -> task.isCurrent(now) && tasks.isFor(task, row.person()));
    return item(
        "Decision made: " + review.type().name(),
        "Thank you for contributing to this review. "
            + Sentence.capitalise(decision.step().owner().displayText())
            + " reached a decision on "
            + MailDates.full(decision.met().orElseThrow().day())
            + ".",
        caseLink(actionsDue.isEmpty() ? "Read the decision" : "Read the decision and your actions"),
        nextSteps(actionsDue, hasTasks));
  }

  private static String nextSteps(List<LocalDate> actionsDue, boolean hasTasks) {
    if (actionsDue.isEmpty()) {
      return hasTasks
          ? "You still have a task to complete in this case."
          : "You do not need to do anything further.";
    }
    return "Your agency has "
        + Plural.count(actionsDue.size(), "action, due on ", "actions. The first is due on ")
        + MailDates.brief(actionsDue.get(0))
        + ".";
  }

  private Optional<MailItem> overdueAlert() {
    return ActionNotifier.isAction(row.about()) ? overdueAction() : overdueTask();
  }

  private Optional<MailItem> overdueTask() {
    return PendingTask.in(loaded.assessment()).stream()
        .filter(task -> task.code().equals(row.about()))
        .findFirst()
        .flatMap(
            task ->
                task.lastDay()
                    .filter(day -> day.isBefore(LondonTime.dayOf(now)))
                    .map(
                        day ->
                            overdue(
                                task.name(),
                                task.owner().displayText(),
                                day,
                                caseLink("Open the case"))));
  }

  /** Words an overdue action by number and owner only, without its text. */
  private Optional<MailItem> overdueAction() {
    String number = ActionNotifier.number(row.about());
    return loaded
        .assessment()
        .plan()
        .action(ActionNotifier.action(row.about()))
        .filter(action -> action.isOverdue(LondonTime.dayOf(now)))
        .map(
            action ->
                overdue(
                    "Action " + number,
                    action.agency().isEmpty()
                        ? ActionStatus.NO_SINGLE_OWNER
                        : agencyName(action.agency()),
                    action.dates().binding(),
                    MailItem.Link.to("Open the action", "cases", reference, "actions", number)));
  }

  private MailItem overdue(String name, String owner, LocalDate due, MailItem.Link link) {
    return item(
        "Overdue from " + owner + " since " + MailDates.brief(due) + ": " + name,
        "“"
            + name
            + "” was due from "
            + owner
            + " by "
            + MailDates.full(due)
            + " and is still outstanding. Please follow it up with them.",
        link);
  }

  private String agencyName(String id) {
    return loaded
        .caseFile()
        .frameworks()
        .on(LondonTime.dayOf(now))
        .map(framework -> framework.register().agencyName(id))
        .orElse(id);
  }
}
