package org.candour.application.cases;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.domain.body.Actor;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;

/** Recognises a command that two people gave at once, or that a client sent twice without a key. */
final class RepeatedCommand {
  /** To send the same thing again after this long is a reminder. */
  private static final Duration AT_ONCE = Duration.ofMinutes(5);

  private RepeatedCommand() {}

  /** Whether these events are the last that anyone recorded in a case, a moment ago. */
  static boolean matches(List<JournalEvent> events, List<JournalEntry> journal, Instant now) {
    List<JournalEvent> recent =
        journal.stream()
            .filter(entry -> entry.metadata().recorded().isAfter(now.minus(AT_ONCE)))
            .filter(entry -> !entry.metadata().by().equals(Actor.SERVICE))
            .map(JournalEntry::event)
            .toList();
    return recent.size() >= events.size()
        && asTyped(recent.subList(recent.size() - events.size(), recent.size()))
            .equals(asTyped(events));
  }

  private static List<JournalEvent> asTyped(List<JournalEvent> events) {
    return events.stream()
        .map(
            event -> {
              Map<String, Value> answers = new HashMap<>(event.answers());
              answers.replaceAll((field, value) -> value.open());
              return answers.isEmpty() ? event : event.withAnswers(answers);
            })
        .toList();
  }
}
