package org.candour.deploy.demo;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.time.EventTime;

/** The meetings that a partnership's scripts have called, so that several cases can share one. */
final class DemoMeetingBook {
  private record Slot(String body, EventTime startsAt) {}

  private final Map<Slot, String> meetings = new HashMap<>();

  Optional<String> find(String body, EventTime startsAt) {
    return Optional.ofNullable(meetings.get(new Slot(body, startsAt)));
  }

  void add(String body, EventTime startsAt, String meeting) {
    meetings.put(new Slot(body, startsAt), meeting);
  }
}
