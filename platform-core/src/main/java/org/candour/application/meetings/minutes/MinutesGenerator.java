package org.candour.application.meetings.minutes;

import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.RequestContext;
import org.candour.application.meetings.business.BusinessView;
import org.candour.application.meetings.business.BusinessViewBuilder;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.body.Attendee;
import org.candour.domain.journal.MeetingEvent.MeetingCalled;
import org.candour.domain.journal.MeetingEvent.MeetingCancelled;
import org.candour.domain.journal.MeetingEvent.MeetingRescheduled;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.EventTime;
import org.candour.engine.Engine;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.engine.meetings.MinutesStatus;
import org.candour.engine.validation.KnownEntry;

/**
 * Generates the parts of a meeting's minutes from the journals, as known at an instant.
 *
 * <p>The text is not stored separately, so an erasure in a case also applies to its minutes.
 *
 * @param knownAt the instant; empty for now
 * @param confirmedAt when these minutes were confirmed, if they were. A later change to a name or a
 *     declaration is not a correction, so it is not seen at all
 * @param names people's names at that time
 */
record MinutesGenerator(
    RequestContext request,
    BodyFile bodyFile,
    MeetingStatus meeting,
    Optional<Instant> knownAt,
    MinutesLayout layout,
    Optional<Instant> confirmedAt,
    Map<String, String> names) {

  /** A visible part of the minutes. */
  record Part(String id, MinutesPart.Position position, String title, List<Passage> passages) {
    Part(String id, String title, List<Passage> passages) {
      this(id, MinutesPart.Position.NONE, title, passages);
    }
  }

  /** Returns the generator of what would be sent now. */
  static Optional<MinutesGenerator> ofDraft(RequestContext request, String body, String meeting) {
    return of(request, body, meeting, Optional.empty());
  }

  /** Returns the generator of minutes that were sent, as the record stood then. */
  Optional<MinutesGenerator> asSent(MinutesStatus.Submission sent) {
    return of(request, meeting.body(), meeting.meeting(), Optional.of(sent.at()))
        .map(then -> then.inWordsOf(sent));
  }

  /** Returns a generator of the same record, in the layout and names that sent minutes keep. */
  MinutesGenerator inWordsOf(MinutesStatus.Submission sent) {
    Optional<Instant> confirmed =
        sent.answer()
            .filter(MinutesStatus.ChairResponse::confirmed)
            .map(MinutesStatus.ChairResponse::at);
    return new MinutesGenerator(
        request,
        bodyFile,
        meeting,
        knownAt,
        MinutesLayout.of(sent.layout()),
        confirmed,
        confirmed.map(request.data()::namesAt).orElse(names));
  }

  private static Optional<MinutesGenerator> of(
      RequestContext request, String body, String meeting, Optional<Instant> knownAt) {
    PartnershipData.StoredJournal whole = request.data().bodyJournal(body);
    PartnershipData.StoredJournal known =
        new PartnershipData.StoredJournal(
            whole.entries().stream()
                .filter(
                    entry ->
                        knownAt.map(at -> !entry.metadata().recorded().isAfter(at)).orElse(true))
                .toList(),
            whole.head());
    BodyFile bodyFile = request.data().bodyFile(body, known, Optional.of(meeting), request.now());
    return Engine.assess(bodyFile, meeting, request.now())
        .filter(status -> !status.cancelled())
        .map(
            status ->
                new MinutesGenerator(
                    request,
                    bodyFile,
                    status,
                    knownAt,
                    MinutesLayout.CURRENT,
                    Optional.empty(),
                    request.data().names()));
  }

  /** Returns the parts the caller may read, in order. Items of inaccessible cases are omitted. */
  List<Part> parts() {
    return switch (layout) {
      case FIRST -> new FirstLayoutParts(this).all();
      case NUMBERED, GUEST_CHAIRS -> new NumberedParts(this).all();
    };
  }

  BusinessView business() {
    return new BusinessViewBuilder(request, confirmedAt, layout::owner)
        .forMinutes(bodyFile, meeting);
  }

  String name(PersonId person) {
    return PersonNames.nameOf(names, person);
  }

  String names(Stream<PersonId> people) {
    return people.map(this::name).distinct().collect(Collectors.joining(", "));
  }

  /** Returns everyone who was present at any time. */
  List<Attendee> attended() {
    return Stream.concat(meeting.present().stream(), meeting.left().stream()).toList();
  }

  /** Returns the start of the first meeting scheduled after this one. */
  Optional<EventTime> nextMeeting() {
    Map<String, EventTime> set = new LinkedHashMap<>();
    for (KnownEntry known : bodyFile.journal().known()) {
      if (known.isActive() && known.event() instanceof MeetingCalled meetingCalled) {
        set.put(meetingCalled.meeting(), meetingCalled.startsAt());
      } else if (known.isActive() && known.event() instanceof MeetingRescheduled meetingMoved) {
        set.put(meetingMoved.meeting(), meetingMoved.startsAt());
      } else if (known.isActive() && known.event() instanceof MeetingCancelled meetingCalledOff) {
        set.remove(meetingCalledOff.meeting());
      }
    }
    return set.values().stream()
        .filter(when -> when.start().isAfter(meeting.startsAt().start()))
        .min(Comparator.comparing(EventTime::start));
  }
}
