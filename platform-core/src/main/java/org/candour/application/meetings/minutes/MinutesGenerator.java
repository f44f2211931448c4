package org.candour.application.meetings.minutes;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.RequestContext;
import org.candour.application.meetings.business.BusinessPassages;
import org.candour.application.meetings.business.BusinessView;
import org.candour.application.meetings.business.BusinessViewBuilder;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.journal.MeetingEvent;
import org.candour.domain.journal.MeetingEvent.MeetingCalled;
import org.candour.domain.journal.MeetingEvent.MeetingCancelled;
import org.candour.domain.journal.MeetingEvent.MeetingRescheduled;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.engine.Engine;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.Invitees;
import org.candour.engine.meetings.Invitees.Invitee;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.engine.meetings.MinutesConfirmers;
import org.candour.engine.meetings.QuorumRecord;
import org.candour.engine.validation.KnownEntry;

/**
 * Generates the parts of a meeting's minutes from the journals, as known at an instant.
 *
 * <p>The text is not stored separately, so an erasure in a case also applies to its minutes.
 *
 * @param knownAt the instant; empty for now
 */
record MinutesGenerator(
    RequestContext request, BodyFile bodyFile, MeetingStatus meeting, Optional<Instant> knownAt) {
  private static final String MEETING = "meeting";
  private static final String ATTENDANCE = "attendance";
  private static final String QUESTIONS = "public-questions";
  private static final String OTHER = "other-business";

  /**
   * The id of the part about the next meeting. It keeps what was known when the minutes were sent.
   */
  static final String NEXT = "next-meeting";

  /**
   * A visible part of the minutes.
   *
   * @param caseId the case it concerns; empty if none
   */
  record Part(String id, String title, Optional<String> caseId, List<Passage> passages) {}

  static Optional<MinutesGenerator> of(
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
        .map(status -> new MinutesGenerator(request, bodyFile, status, knownAt));
  }

  /** Returns the parts the caller may read, in order. Items of inaccessible cases are omitted. */
  List<Part> parts() {
    List<Part> parts = new ArrayList<>();
    parts.add(part(MEETING, "Meeting details", held()));
    BusinessView business = business();
    List<Part> cases = new MinutesItemGenerator(this).all();
    parts.add(part(ATTENDANCE, "Attendance", attendance(quorum(business, cases))));
    BusinessPassages passages = new BusinessPassages(business);
    if (!business.questions().isEmpty()) {
      parts.add(part(QUESTIONS, "Questions from the public", passages.questions()));
    }
    business
        .agenda()
        .forEach(item -> parts.add(part(item.item().id(), item.title(), passages.minutes(item))));
    parts.addAll(cases);
    parts.add(part(OTHER, "Any other business", List.of()));
    parts.add(part(NEXT, "Next meeting", List.of(new Passage.Words(next()))));
    return parts;
  }

  BusinessView business() {
    return new BusinessViewBuilder(request).of(bodyFile, meeting, "");
  }

  private static Part part(String id, String title, List<Passage> passages) {
    return new Part(id, title, Optional.empty(), passages);
  }

  String name(PersonId person) {
    return request.data().nameOf(person);
  }

  String names(Stream<PersonId> people) {
    return people.map(this::name).distinct().collect(Collectors.joining(", "));
  }

  /** Returns everyone who was present at any time. */
  List<Attendee> attended() {
    return Stream.concat(meeting.present().stream(), meeting.left().stream()).toList();
  }

  private List<Passage> held() {
    List<PersonId> chaired = new MinutesConfirmers(bodyFile, meeting).chaired();
    return List.of(
        new Passage.Answer("Date and time", meeting.startsAt().displayText()),
        new Passage.Answer("Format", meeting.mode() == MeetingMode.REMOTE ? "Online" : "In person"),
        new Passage.Answer("Chair", chaired.isEmpty() ? "Not recorded" : names(chaired.stream())));
  }

  /** States the quorum once, or for each item if it was not the same for all. */
  private String quorum(BusinessView business, List<Part> cases) {
    QuorumRecord quorum = new QuorumRecord(bodyFile, meeting);
    List<Map.Entry<String, String>> byItem = new ArrayList<>();
    business.agenda().stream()
        .filter(item -> item.item().isTaken())
        .forEach(item -> byItem.add(Map.entry(item.title(), quorum.of(item.item()))));
    for (Part part : cases) {
      meeting
          .item(part.id())
          .ifPresent(item -> byItem.add(Map.entry(part.title(), quorum.of(item))));
    }
    // An item that the reader cannot see still stops the claim being made for the whole meeting.
    Stream<String> ofAll =
        Stream.concat(
            byItem.stream().map(Map.Entry::getValue), meeting.items().stream().map(quorum::of));
    if (!byItem.isEmpty() && ofAll.distinct().count() > 1) {
      return byItem.stream()
          .map(item -> item.getKey() + ". " + item.getValue())
          .collect(Collectors.joining("\n"));
    }
    return byItem.isEmpty() ? quorum.general() : byItem.get(0).getValue();
  }

  private List<Passage> attendance(String quorum) {
    List<Passage> passages = new ArrayList<>();
    List<List<String>> rows =
        attended().stream()
            .map(attendee -> List.of(name(attendee.person()), attendee.shownAs(), as(attendee)))
            .distinct()
            .toList();
    passages.add(
        rows.isEmpty()
            ? new Passage.Words("No attendance was recorded.")
            : new Passage.Table(
                "Attendance", List.of("Name", "Representing", "Attended as"), rows));
    List<Invitee> missing =
        new Invitees(bodyFile, meeting)
            .all().stream()
                .filter(
                    invitee ->
                        attended().stream()
                            .noneMatch(attendee -> attendee.person().equals(invitee.person())))
                .toList();
    listed("Apologies", missing.stream().filter(Invitee::apologises)).ifPresent(passages::add);
    listed(
            "Absent",
            missing.stream().filter(invitee -> !invitee.apologises() && !invitee.seats().isEmpty()))
        .ifPresent(passages::add);
    passages.add(new Passage.Answer("Quorum", quorum));
    return passages;
  }

  private Optional<Passage> listed(String heading, Stream<Invitee> invitees) {
    String lines = invitees.map(this::absentee).collect(Collectors.joining("\n"));
    return lines.isEmpty() ? Optional.empty() : Optional.of(new Passage.Answer(heading, lines));
  }

  static String as(Attendee attendee) {
    boolean advises =
        attendee.seat().isPresent()
            && attendee.as() == AttendanceClass.MEMBER
            && !attendee.terms().countsOrVotes();
    return (advises
            ? "Adviser"
            : Sentence.capitalise(attendee.as().displayText().replaceFirst("^an? ", "")))
        + (attendee.mode() == MeetingMode.REMOTE ? ", online" : "");
  }

  private String absentee(Invitee invitee) {
    return name(invitee.person())
        + (invitee.seats().isEmpty() ? "" : " (" + String.join("; ", invitee.seats()) + ")")
        + invitee
            .reply()
            .flatMap(MeetingEvent.MeetingInvitationAnswered::deputy)
            .map(deputy -> ", represented by " + name(deputy))
            .orElse("");
  }

  /** Describes the first meeting scheduled after this one. */
  private String next() {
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
        .min(Comparator.comparing(EventTime::start))
        .map(when -> when.displayText())
        .orElse("To be confirmed");
  }
}
