package org.candour.domain.journal;

import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** An event in a body's journal about the minutes of a meeting. */
public sealed interface MinutesEvent extends JournalEvent {
  String meeting();

  /**
   * Minutes were sent to the meeting's chair. They reflect the journal as it was at that time; the
   * answers hold the additional text, by section.
   */
  @Stored("minutes-sent")
  record MinutesSent(String meeting, PersonId chair, Map<String, Value> answers)
      implements MinutesEvent {
    public MinutesSent {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * The chair confirmed the minutes or returned them with a comment.
   *
   * @param sequence the sequence number of the entry that sent them
   * @param hash that entry's hash, in hex
   */
  @Stored("minutes-answered")
  record MinutesAnswered(
      String meeting,
      @Stored("place") long sequence,
      String hash,
      boolean confirmed,
      Map<String, Value> answers)
      implements MinutesEvent {
    /** The answer key for the comment. */
    public static final String REASON = "reason";

    public MinutesAnswered {
      answers = Map.copyOf(answers);
    }
  }
}
