package org.candour.casework.cases;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.mail.NoticeQueries;
import org.candour.casework.mail.NoticeView;
import org.candour.casework.request.CommandContext;
import org.candour.casework.request.RollbackException;
import org.candour.casework.store.CaseRow;
import org.candour.journal.JournalEvent.NoticeSent;
import org.candour.rule.Reason;
import org.candour.rule.Sentence;

/** Builds the event for sending a notice, resolving its recipients at that time. */
record NoticeEventMapper(CommandContext change, CaseRow row) {

  NoticeSent of(Command.SendNotice sendNotice) {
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
