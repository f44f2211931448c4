package org.candour.engine.meetings;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.MinutesEvent.MinutesAnswered;
import org.candour.domain.journal.MinutesEvent.MinutesSent;
import org.candour.domain.tenancy.PersonId;

/**
 * The status of a meeting's minutes, from its body's journal.
 *
 * @param sent each submission for confirmation, in order
 */
public record MinutesStatus(List<Submission> sent) {
  public MinutesStatus {
    sent = List.copyOf(sent);
  }

  /**
   * One submission of the minutes.
   *
   * @param sequence the sequence number of its entry
   * @param texts the text written in addition to the recorded facts, by section
   * @param layout the number of the layout whose words they keep
   * @param answer the chair's response; empty if it is pending or the minutes were sent again
   */
  public record Submission(
      long sequence,
      Instant at,
      PersonId by,
      PersonId chair,
      Map<String, Value> texts,
      long layout,
      Optional<ChairResponse> answer) {
    public Submission {
      texts = Map.copyOf(texts);
    }

    public boolean isConfirmed() {
      return answer.filter(ChairResponse::confirmed).isPresent();
    }
  }

  /**
   * The chair's response.
   *
   * @param reason why the minutes were sent back
   */
  public record ChairResponse(boolean confirmed, Instant at, String hash, String reason) {}

  /** Reads the status of one meeting's minutes. */
  public static MinutesStatus in(String meeting, List<JournalEntry> journal) {
    List<Submission> sent = new ArrayList<>();
    for (JournalEntry entry : journal) {
      if (entry.effective()
          && entry.event() instanceof MinutesSent minutesSent
          && minutesSent.meeting().equals(meeting)) {
        sent.add(
            new Submission(
                entry.sequence(),
                entry.metadata().recorded(),
                entry.metadata().by().person(),
                minutesSent.chair(),
                minutesSent.texts(),
                minutesSent.layout(),
                Optional.empty()));
      } else if (entry.effective()
          && entry.event() instanceof MinutesAnswered minutesAnswered
          && minutesAnswered.meeting().equals(meeting)) {
        sent.replaceAll(
            submission ->
                submission.sequence() == minutesAnswered.sequence()
                    ? answered(submission, minutesAnswered, entry)
                    : submission);
      }
    }
    return new MinutesStatus(sent);
  }

  private static Submission answered(
      Submission sent, MinutesAnswered minutesAnswered, JournalEntry entry) {
    String reason = minutesAnswered.textOf(MinutesAnswered.REASON);
    return new Submission(
        sent.sequence(),
        sent.at(),
        sent.by(),
        sent.chair(),
        sent.texts(),
        sent.layout(),
        Optional.of(
            new ChairResponse(
                minutesAnswered.confirmed(),
                entry.metadata().recorded(),
                minutesAnswered.hash(),
                reason)));
  }

  /** Returns the confirmed versions. A later one does not replace earlier ones. */
  public List<Submission> confirmed() {
    return sent.stream().filter(Submission::isConfirmed).toList();
  }

  /** Returns the latest submission. */
  public Optional<Submission> last() {
    return sent.stream().reduce((submission, next) -> next);
  }

  /** Returns the submission that is awaiting the chair's response, if any. */
  public Optional<Submission> waiting() {
    return last().filter(submission -> submission.answer().isEmpty());
  }
}
