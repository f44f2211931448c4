package org.candour.engine.meetings;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.TextInput;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.MeetingEvent.MeetingDetailsSet;

/**
 * Where a meeting is held and how long it lasts.
 *
 * @param link the URL for joining online; empty if there is none
 * @param place the room or address; empty if none was given
 * @param minutes the length; empty if none was given
 */
public record MeetingDetails(String link, String place, Optional<Integer> minutes) {
  public static final MeetingDetails NONE = new MeetingDetails("", "", Optional.empty());

  /** The longest meeting, in minutes. */
  public static final int MAX_MINUTES = 12 * 60;

  /** The length that calendars show when none was given. */
  public static final int DEFAULT_MINUTES = 60;

  /** Refuses a venue that no one would be given. */
  public static final String NO_VENUE_ONLINE =
      "An online meeting has no venue. Clear the venue, or change the format to in person";

  /** Returns the latest details in a body's journal. */
  public static MeetingDetails of(String meeting, List<JournalEntry> journal) {
    return journal.stream()
        .filter(JournalEntry::effective)
        .map(JournalEntry::event)
        .filter(
            event -> event instanceof MeetingDetailsSet linked && linked.meeting().equals(meeting))
        .reduce((earlier, later) -> later)
        .map(event -> fromAnswers(event.answers()))
        .orElse(NONE);
  }

  private static MeetingDetails fromAnswers(Map<String, Value> answers) {
    return new MeetingDetails(
        text(answers, MeetingDetailsSet.LINK),
        text(answers, MeetingDetailsSet.PLACE),
        answer(answers, MeetingDetailsSet.MINUTES) instanceof Value.Whole whole
            ? Optional.of(Math.toIntExact(whole.amount()))
            : Optional.empty());
  }

  private static String text(Map<String, Value> answers, String key) {
    return answer(answers, key) instanceof Value.Text text ? text.text() : "";
  }

  private static Value answer(Map<String, Value> answers, String key) {
    return answers.getOrDefault(key, new Value.NotKnown()).open();
  }

  /**
   * Returns the details that people are given. An online meeting has no venue, whatever is stored.
   * One in person keeps its link, because people may join it online.
   */
  public MeetingDetails heldAs(MeetingMode mode) {
    return mode == MeetingMode.REMOTE ? new MeetingDetails(link, "", minutes) : this;
  }

  public MeetingDetails withLink(String other) {
    return new MeetingDetails(other, place, minutes);
  }

  /** Returns the event that records these details in place of any earlier ones. */
  public MeetingDetailsSet toEvent(String meeting) {
    Map<String, Value> answers = new HashMap<>();
    answers.put(
        MeetingDetailsSet.LINK,
        link.isBlank() ? new Value.NotKnown() : new Value.Text(link.strip()));
    if (!place.isBlank()) {
      answers.put(MeetingDetailsSet.PLACE, new Value.Text(TextInput.singleLine(place).strip()));
    }
    minutes.ifPresent(length -> answers.put(MeetingDetailsSet.MINUTES, new Value.Whole(length)));
    return new MeetingDetailsSet(meeting, answers);
  }

  /** Returns when a meeting that starts at the given time ends. */
  public Instant end(Instant start) {
    return start.plus(Duration.ofMinutes(minutes.orElse(DEFAULT_MINUTES)));
  }
}
