package org.candour.engine.meetings;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.criteria.Value;
import org.candour.journal.Entry;
import org.candour.journal.Happening.MinutesAnswered;
import org.candour.journal.Happening.MinutesSent;
import org.candour.tenancy.PersonId;

/**
 * The status of a meeting's minutes, from its body's journal.
 *
 * @param sent each submission for confirmation, in order
 */
public record MinutesStanding(List<Sent> sent) {
  public MinutesStanding {
    sent = List.copyOf(sent);
  }

  /**
   * One submission of the minutes.
   *
   * @param place the sequence number of its entry
   * @param texts the text written in addition to the recorded facts, by section
   * @param answer the chair's response; empty if it is pending or the minutes were sent again
   */
  public record Sent(
      long place,
      Instant at,
      PersonId by,
      PersonId chair,
      Map<String, Value> texts,
      Optional<Said> answer) {
    public Sent {
      texts = Map.copyOf(texts);
    }

    public boolean isConfirmed() {
      return answer.filter(Said::confirmed).isPresent();
    }
  }

  /**
   * The chair's response.
   *
   * @param reason why the minutes were sent back
   */
  public record Said(boolean confirmed, Instant at, String hash, String reason) {}

  /** Reads the status of one meeting's minutes. */
  public static MinutesStanding in(String meeting, List<Entry> journal) {
    List<Sent> sent = new ArrayList<>();
    for (Entry entry : journal) {
      if (entry.effective()
          && entry.what() instanceof MinutesSent it
          && it.meeting().equals(meeting)) {
        sent.add(
            new Sent(
                entry.place(),
                entry.stamp().recorded(),
                entry.stamp().by().person(),
                it.chair(),
                it.answers(),
                Optional.empty()));
      } else if (entry.effective()
          && entry.what() instanceof MinutesAnswered it
          && it.meeting().equals(meeting)) {
        sent.replaceAll(one -> one.place() == it.place() ? answered(one, it, entry) : one);
      }
    }
    return new MinutesStanding(sent);
  }

  private static Sent answered(Sent sent, MinutesAnswered it, Entry entry) {
    String reason =
        it.answers().getOrDefault(MinutesAnswered.REASON, new Value.NotKnown()).open()
                instanceof Value.Text text
            ? text.text()
            : "";
    return new Sent(
        sent.place(),
        sent.at(),
        sent.by(),
        sent.chair(),
        sent.texts(),
        Optional.of(new Said(it.confirmed(), entry.stamp().recorded(), it.hash(), reason)));
  }

  /** Returns the confirmed versions. A later one does not replace earlier ones. */
  public List<Sent> confirmed() {
    return sent.stream().filter(Sent::isConfirmed).toList();
  }

  /** Returns the latest submission. */
  public Optional<Sent> last() {
    return sent.stream().reduce((one, next) -> next);
  }

  /** Returns the submission that is awaiting the chair's response, if any. */
  public Optional<Sent> waiting() {
    return last().filter(its -> its.answer().isEmpty());
  }
}
