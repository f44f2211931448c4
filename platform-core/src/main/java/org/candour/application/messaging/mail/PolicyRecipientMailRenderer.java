package org.candour.application.messaging.mail;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import org.candour.application.common.request.LoadedCase;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.LondonTime;
import org.candour.engine.AccessEngine;
import org.candour.engine.PeopleEngine;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.contacts.ContactPause;
import org.candour.engine.participants.PendingTask;
import org.candour.engine.progress.ReviewName;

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
        && PeopleEngine.notifiedBy(loaded.caseFile(), loaded.assessment(), review, duty)
            .contains(row.person());
  }

  private MailItem notice(ReviewStatus review, Step step) {
    NoticeMessage message = new NoticeMessage(review, step);
    String text = message.text();
    return message.decision().isPresent() && hasAccess()
        ? item("Decision made: " + nameOf(review), text, caseLink("Read the decision"))
            .withEssential(text)
        : item(
            "For your information: " + text.replaceFirst("\\.$", ""),
            text,
            caseLink("Open the case"));
  }

  private String nameOf(ReviewStatus review) {
    return AccessEngine.visibleTo(loaded.caseFile(), loaded.assessment(), row.person())
        .assessment()
        .review(review.review())
        .map(ReviewName::of)
        .orElse(review.type().name());
  }

  private Optional<MailItem> overdueAlert() {
    return ActionNotifier.isAction(row.about()) ? overdueAction() : overdueTask();
  }

  private Optional<MailItem> overdueTask() {
    return PendingTask.in(loaded.assessment()).stream()
        .filter(task -> task.code().equals(row.about()) && !isPaused(task))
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

  private boolean isPaused(PendingTask task) {
    return loaded
            .assessment()
            .stepDefinition(task.review(), task.step())
            .filter(ContactPause::covers)
            .isPresent()
        && ContactPause.in(loaded.caseFile().journal()).isPresent();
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
