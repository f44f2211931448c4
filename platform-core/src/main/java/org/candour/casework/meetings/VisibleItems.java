package org.candour.casework.meetings;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.casework.request.Request;
import org.candour.engine.meetings.MeetingStanding;
import org.candour.engine.meetings.MeetingStanding.ItemStanding;
import org.candour.journal.Happening;
import org.candour.time.Civil;

/**
 * Which items of a meeting somebody is told of: those of reviews that they read in full, and those
 * they are invited to, while the item stands open and the meeting's day is not over. A conflict of
 * interest beats an invitation too.
 */
record VisibleItems(Request request) {

  Set<String> items(MeetingStanding standing) {
    return standing.items().stream()
        .filter(item -> told(item, standing))
        .map(ItemStanding::item)
        .collect(Collectors.toSet());
  }

  boolean told(ItemStanding item, MeetingStanding standing) {
    return request.reads(item.caseId(), item.review())
        || (invited(item, standing) && !request.kept(item.caseId()));
  }

  private boolean invited(ItemStanding item, MeetingStanding standing) {
    return item.concluded().isEmpty()
        && !standing.calledOff()
        && item.invited().contains(request.person())
        && request.now().isBefore(Civil.endOf(standing.startsAt().day()));
  }

  /** Returns the meeting that an event in a body's journal refers to. */
  static Optional<String> meeting(Happening what) {
    if (what instanceof Happening.MeetingCalled it) {
      return Optional.of(it.meeting());
    }
    if (what instanceof Happening.MeetingMoved it) {
      return Optional.of(it.meeting());
    }
    if (what instanceof Happening.MeetingCalledOff it) {
      return Optional.of(it.meeting());
    }
    if (what instanceof Happening.MeetingFileAttached it) {
      return Optional.of(it.meeting());
    }
    if (what instanceof Happening.Arrived it) {
      return Optional.of(it.meeting());
    }
    if (what instanceof Happening.Departed it) {
      return Optional.of(it.meeting());
    }
    return what instanceof Happening.ChairTaken it
        ? Optional.of(it.meeting())
        : of(what).map(Of::meeting);
  }

  /** Returns the item that an event in a body's journal refers to, if any. */
  static Optional<String> item(Happening what) {
    return of(what).map(Of::item);
  }

  private record Of(String meeting, String item) {}

  private static Optional<Of> of(Happening what) {
    if (what instanceof Happening.ItemListed it) {
      return Optional.of(new Of(it.meeting(), it.item()));
    }
    if (what instanceof Happening.InterestDeclared it) {
      return Optional.of(new Of(it.meeting(), it.item()));
    }
    if (what instanceof Happening.Invited it) {
      return Optional.of(new Of(it.meeting(), it.item()));
    }
    if (what instanceof Happening.InvitationEnded it) {
      return Optional.of(new Of(it.meeting(), it.item()));
    }
    return what instanceof Happening.ItemConcluded it
        ? Optional.of(new Of(it.meeting(), it.item()))
        : Optional.empty();
  }
}
