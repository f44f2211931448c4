package org.candour.application.messaging.mail;

import static org.candour.application.messaging.mail.Notification.Access.CASE;
import static org.candour.application.messaging.mail.Notification.Access.CHECKED_BY_NOTIFIER;
import static org.candour.application.messaging.mail.Notification.Access.NO_CASE;
import static org.candour.application.messaging.mail.Notification.about;
import static org.candour.application.messaging.mail.Notification.ofKind;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.lists.PrivateNote;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.store.CaseRow;

/**
 * Words an outbox row from the state of the case at send time. There is nothing to send if the task
 * is done or reassigned, or the recipient has lost access.
 *
 * @param cases those that the email's rows are about, by id
 */
record MailItemRenderer(MailEnqueuer context, MailSender sender, Map<String, CaseRow> cases) {

  /** The first that handles a row words it. A row that none handles is a task on a step. */
  private static final List<Notification> NOTIFICATIONS =
      List.of(
          about(
              MinutesMailRenderer::isMinutes,
              NO_CASE,
              mail -> new MinutesMailRenderer(mail.context()).render(mail.row())),
          about(
              ConfirmedMinutesNotifier::handles,
              NO_CASE,
              mail -> new ConfirmedMinutesNotifier(mail.context()).render(mail.row())),
          ofKind(
              MailKind.REARRANGED,
              NO_CASE,
              mail -> new ChairChangeNotifier(mail.context()).render(mail.row())),
          new Notification(
              PublicMeetingNotifier::handles,
              NO_CASE,
              mail -> new PublicMeetingNotifier(mail.context()).render(mail.row())),
          about(
              AccountRequestNotifier::handles,
              NO_CASE,
              mail -> new AccountRequestNotifier(mail.context()).render(mail.row())),
          ofKind(
              MailKind.PAPERS,
              NO_CASE,
              mail -> new PackNotifier(mail.context()).render(mail.row())),
          about(
              ReferralLimitNotifier::isAbout,
              NO_CASE,
              mail -> new ReferralLimitNotifier(mail.context()).render(mail.row())),
          about(
              PublicReferralNotifier::isForBusinessUnit,
              NO_CASE,
              mail -> new PublicReferralNotifier(mail.context()).renderTask(mail.row())),
          ofKind(
              MailKind.POLICY,
              NO_CASE,
              mail -> new PolicyNotifier(mail.context()).render(mail.row().about())),
          about(
              CaselessTaskNotifier::handles,
              NO_CASE,
              mail ->
                  new CaselessTaskNotifier(mail.context())
                      .render(mail.row().about(), mail.sender())),
          about(
              AuditConcernNotifier::handles,
              CHECKED_BY_NOTIFIER,
              mail -> AuditConcernNotifier.render(mail.row(), mail.reference(), mail.loaded())),
          ofKind(MailKind.NOTICE, CHECKED_BY_NOTIFIER, MailItemRenderer::forPolicyRecipient),
          ofKind(MailKind.UNDONE, CHECKED_BY_NOTIFIER, MailItemRenderer::forPolicyRecipient),
          about(
              LearningNotifier::handles,
              CHECKED_BY_NOTIFIER,
              mail -> new LearningNotifier(mail.context()).render(mail.row(), mail.loaded())),
          about(
              ActionNotifier::isAction,
              CHECKED_BY_NOTIFIER,
              mail -> mail.tasks().action(mail.row(), mail.caseRow(), mail.loaded())),
          about(
              SurveyResultsNotifier::handles,
              CASE,
              mail -> Optional.of(SurveyResultsNotifier.render(mail.row(), mail.reference()))),
          about(
              ReturnNotifier::handles,
              CASE,
              mail -> ReturnNotifier.render(mail.row(), mail.reference(), mail.loaded())),
          about(
              RequestChangeNotifier::handles,
              CASE,
              mail ->
                  RequestChangeNotifier.render(
                      mail.row().about(), mail.reference(), mail.loaded())),
          about(
              ConflictNotifier::isInCase,
              CASE,
              mail -> ConflictNotifier.render(mail.row().about(), mail.reference())),
          about(
              ConflictNotifier::asksForColleague,
              NO_CASE,
              mail -> Optional.of(ConflictNotifier.renderRequestForColleague())),
          about(
              ReviewerNotifier::handles,
              CASE,
              mail -> ReviewerNotifier.render(mail.row(), mail.reference(), mail.loaded())),
          about(
              ChallengeNotifier::handles,
              CASE,
              mail -> ChallengeNotifier.render(mail.row(), mail.reference(), mail.loaded())),
          about(
              FamilyContactNotifier::handles,
              CASE,
              mail -> FamilyContactNotifier.render(mail.row(), mail.reference(), mail.loaded())),
          about(
              DocumentMailRenderer::handles,
              CASE,
              mail -> new DocumentMailRenderer(mail.reference(), mail.loaded()).render(mail.row())),
          about(
              PrivateNote::isNoteKey,
              CASE,
              mail -> mail.tasks().privateTask(mail.row(), mail.caseRow())),
          ofKind(
              MailKind.AGENDA,
              CASE,
              mail -> mail.tasks().agenda(mail.row(), mail.caseRow(), mail.loaded())));

  private static final Notification STEP_TASK =
      new Notification(
          row -> true,
          CASE,
          mail -> mail.tasks().stepTask(mail.row(), mail.caseRow(), mail.loaded()));

  Optional<MailItem> render(OutboxRow row) {
    Notification notification =
        NOTIFICATIONS.stream()
            .filter(each -> each.handles().test(row))
            .findFirst()
            .orElse(STEP_TASK);
    if (notification.needs() == NO_CASE) {
      return notification
          .render()
          .apply(new Notification.Mail(context, sender, row, Optional.empty()));
    }
    return Optional.ofNullable(cases.get(row.subject()))
        .flatMap(
            caseRow ->
                inCase(
                    notification,
                    new Notification.Mail(context, sender, row, Optional.of(caseRow))));
  }

  private static Optional<MailItem> inCase(Notification notification, Notification.Mail mail) {
    LoadedCase loaded = mail.loaded();
    if (notification.needs() == CASE && !loaded.accessOf(mail.row().person()).open()) {
      return Optional.empty();
    }
    boolean matter = loaded.assessment().matter().isPresent();
    return notification
        .render()
        .apply(mail)
        .map(item -> matter ? item.aboutMatter(mail.reference()) : item);
  }

  private static Optional<MailItem> forPolicyRecipient(Notification.Mail mail) {
    return new PolicyRecipientMailRenderer(
            mail.context().now(), mail.sender(), mail.row(), mail.reference(), mail.loaded())
        .render();
  }
}
