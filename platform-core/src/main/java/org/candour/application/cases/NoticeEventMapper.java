package org.candour.application.cases;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.application.command.Outcome;
import org.candour.application.command.ProgressCommand;
import org.candour.application.mail.NoticeQueries;
import org.candour.application.mail.NoticeView;
import org.candour.application.request.CommandContext;
import org.candour.application.request.RollbackException;
import org.candour.application.store.CaseRow;
import org.candour.domain.journal.ProgressEvent.NoticeSent;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;

/** Builds the event for sending a notice, resolving its recipients at that time. */
record NoticeEventMapper(CommandContext change, CaseRow row) {

  NoticeSent of(ProgressCommand.SendNotice sendNotice) {
    Optional<NoticeView> notice =
        change
            .request()
            .open(row)
            .flatMap(
                openedCase ->
                    new NoticeQueries(change.request(), openedCase)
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
    refuse(
        Reason.integrity("step", "“" + noticeView.name() + "” was sent, and is on its way.")
            .withRemedy("What did not go out is on the page “Mail”."));
  }

  private static void refuseUnreachable(NoticeView noticeView) {
    refuse(
        Reason.integrity(
                "step",
                "No mail from here reaches " + Sentence.or(noticeView.manualRecipients()) + ".")
            .withRemedy("Add a work email address, or tell them yourself and record it."));
  }

  private static void refuse(Reason reason) {
    throw new RollbackException(new Outcome.Refused<>(List.of(reason)));
  }
}
