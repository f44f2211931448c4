package org.candour.application.messaging.mail;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.Engine;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.BusinessAgenda;
import org.candour.engine.meetings.Invitees;
import org.candour.engine.meetings.MeetingStatus;

/** A meeting as its notifiers read it. */
record NotifiedMeeting(BodyFile bodyFile, MeetingStatus status) {
  static Optional<NotifiedMeeting> of(MailEnqueuer context, String body, String meeting) {
    BodyFile bodyFile =
        context
            .data()
            .bodyFile(body, context.data().bodyJournal(body), Optional.of(meeting), context.now());
    return Engine.assess(bodyFile, meeting, context.now())
        .map(status -> new NotifiedMeeting(bodyFile, status));
  }

  /** Returns those whom the calendar invitation and its updates go to. */
  List<PersonId> invitees() {
    return new Invitees(bodyFile, status).people();
  }

  /** Whether the person has a conflict of interest in a case on the agenda. */
  boolean hasConflict(PersonId person) {
    return Stream.concat(
            status.items().stream().map(MeetingStatus.ItemStanding::caseId),
            BusinessAgenda.of(bodyFile).at(status.meeting()).stream()
                .flatMap(item -> item.caseId().stream()))
        .flatMap(id -> Stream.ofNullable(bodyFile.cases().get(id)))
        .anyMatch(summary -> summary.excluded().contains(person));
  }
}
