package org.candour.casework.cases;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.mail.NoticeView;
import org.candour.casework.mail.Notices;
import org.candour.casework.request.Change;
import org.candour.casework.request.Undone;
import org.candour.casework.store.CaseRow;
import org.candour.journal.Happening.NoticeSent;
import org.candour.rule.Reason;
import org.candour.rule.Sentence;

/** Builds the event for sending a notice, resolving its recipients at that time. */
record SendingNotice(Change change, CaseRow row) {

  NoticeSent of(Command.SendNotice it) {
    Optional<NoticeView> notice =
        change
            .request()
            .open(row)
            .flatMap(its -> new Notices(change.request(), its).of(it.review(), it.step()));
    notice.filter(its -> its.sending().isPresent()).ifPresent(SendingNotice::sentAlready);
    notice
        .filter(its -> its.to().isEmpty() && !its.otherwise().isEmpty())
        .ifPresent(SendingNotice::byHand);
    return new NoticeSent(
        it.review(),
        it.step(),
        notice.stream()
            .flatMap(its -> its.to().stream())
            .map(NoticeView.Person::person)
            .collect(Collectors.toSet()));
  }

  private static void sentAlready(NoticeView its) {
    refuse(
        Reason.integrity("step", "“" + its.name() + "” was sent, and is on its way.")
            .toMend("What did not go out is on the page “Mail”."));
  }

  private static void byHand(NoticeView its) {
    refuse(
        Reason.integrity("step", "No mail from here reaches " + Sentence.or(its.otherwise()) + ".")
            .toMend("Add a work email address, or tell them yourself and record it."));
  }

  private static void refuse(Reason reason) {
    throw new Undone(new Outcome.Refused<>(List.of(reason)));
  }
}
