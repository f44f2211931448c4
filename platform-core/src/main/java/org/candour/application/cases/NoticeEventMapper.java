package org.candour.application.cases;

import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.messaging.mail.NoticeQueries;
import org.candour.application.messaging.mail.NoticeView;
import org.candour.domain.journal.ProgressEvent.NoticeSent;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;

/** Builds the event for sending a notice, resolving its recipients at that time. */
record NoticeEventMapper(CommandContext context, CaseRow row) {

  NoticeSent of(ProgressCommand.SendNotice sendNotice) {
    Optional<NoticeView> notice =
        context
            .request()
            .open(row)
            .flatMap(
                openedCase ->
                    new NoticeQueries(context.request(), openedCase)
                        .of(sendNotice.review(), sendNotice.step()));
    notice
        .filter(noticeView -> noticeView.sending().isPresent())
        .ifPresent(NoticeEventMapper::refuseAlreadySent);
    notice
        .filter(noticeView -> noticeView.to().isEmpty() && !noticeView.manualRecipients().isEmpty())
        .ifPresent(NoticeEventMapper::refuseUnreachable);
    return new NoticeSent(
        sendNotice.review(),
        sendNotice.step(),
        notice.stream()
            .flatMap(noticeView -> noticeView.to().stream())
            .map(NoticeView.Person::person)
            .collect(Collectors.toSet()));
  }

  private static void refuseAlreadySent(NoticeView noticeView) {
    throw RollbackException.refused(
        Reason.integrity("step", "“" + noticeView.name() + "” is already being sent.")
            .withRemedy("Check the email log for any that were not delivered."));
  }

  private static void refuseUnreachable(NoticeView noticeView) {
    throw RollbackException.refused(
        Reason.integrity(
                "step",
                "There is no email address for " + Sentence.or(noticeView.manualRecipients()) + ".")
            .withRemedy(
                "Add a work email address, or notify them yourself and record that you"
                    + " have done so."));
  }
}
