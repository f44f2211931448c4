package org.candour.application.meetings.packs;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.candour.application.common.request.RequestContext;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.meetings.MeetingStatus;

/**
 * Finds the meetings whose sent packs are out of date. It asks the code that sends a pack, so the
 * business unit is asked to send late papers exactly when there are some to send.
 */
public record LatePapers(RequestContext request) {
  /**
   * A meeting that has something to send.
   *
   * @param cases the ids of the cases that any of it belongs to
   */
  public record Waiting(
      PackTarget.OfMeeting meeting, String bodyName, EventTime startsAt, Set<String> cases) {}

  /** What one person could send to a meeting, until the time when it ends. */
  private record Check(Optional<Waiting> waiting, Instant until) {
    static final Check NOTHING = new Check(Optional.empty(), Instant.MAX);
  }

  /** Returns the meetings that have not ended, and have something that the caller could send. */
  public List<Waiting> waiting() {
    return waiting(any -> true);
  }

  /** The same, checking only some meetings. */
  public List<Waiting> waiting(Predicate<PackTarget.OfMeeting> wanted) {
    if (!request.caller().inBusinessUnit() || !PackService.canCreate(request.caller())) {
      return List.of();
    }
    return request
        .repository(PackRepository.class)
        .sentForMeetingsFrom(request.partnership(), LondonTime.startOf(request.today()))
        .stream()
        .filter(sent -> wanted.test(sent.target()))
        .map(this::recentCheck)
        .filter(check -> request.now().isBefore(check.until()))
        .flatMap(check -> check.waiting().stream())
        .toList();
  }

  /** A check assembles the whole pack, which is too much work for every visit to the home page. */
  private Check recentCheck(PackRepository.SentMeeting sent) {
    List<Object> inputs = List.of(sent, request.person(), request.today());
    return request
        .data()
        .recentResult(inputs, request.now(), Check.class, () -> check(sent.target()));
  }

  private Check check(PackTarget.OfMeeting target) {
    return PackContent.of(request, target, request.now())
        .map(content -> check(target, content))
        .orElse(Check.NOTHING);
  }

  private Check check(PackTarget.OfMeeting target, PackContent content) {
    List<PackedPart> unsent = PackPreparer.of(request, target, content).unsent();
    MeetingView meeting = content.atMeeting().orElseThrow();
    MeetingStatus status = meeting.status();
    if (unsent.isEmpty() || status.cancelled()) {
      return Check.NOTHING;
    }
    Set<String> cases =
        unsent.stream().map(PackedPart::caseId).collect(Collectors.toUnmodifiableSet());
    return new Check(
        Optional.of(new Waiting(target, status.bodyName(), status.startsAt(), cases)),
        end(meeting));
  }

  private static Instant end(MeetingView meeting) {
    EventTime starts = meeting.status().startsAt();
    return starts.dayOnly()
        ? LondonTime.endOf(starts.day())
        : meeting.details().end(starts.start());
  }
}
