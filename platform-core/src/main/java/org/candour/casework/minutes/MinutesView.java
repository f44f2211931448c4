package org.candour.casework.minutes;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.casework.request.Caller;
import org.candour.proof.Octets;
import org.candour.time.When;

/**
 * The minutes of a meeting as somebody may read them.
 *
 * @param version which version it is, from 1; 0 while there is none for whoever looks
 * @param confirmed how many versions were confirmed
 * @param sent to whom they went and what came of it; empty while they were not sent
 * @param back why they came back, while that is being seen to; empty for nothing
 * @param leftOut how many items are left out, since their cases do not open for whoever looks
 * @param writes whether whoever looks may write in them
 * @param confirms whether they wait for whoever looks
 * @param chairs who may confirm them, where whoever looks may send them
 */
public record MinutesView(
    Caller caller,
    String body,
    String bodyName,
    String meeting,
    When startsAt,
    int version,
    int confirmed,
    State state,
    Optional<Sending> sent,
    String back,
    List<MinutesPart> parts,
    int leftOut,
    boolean writes,
    boolean confirms,
    List<Person> chairs) {
  public MinutesView {
    parts = List.copyOf(parts);
    chairs = List.copyOf(chairs);
  }

  /** How far they have come. */
  public enum State {
    /** There is nothing to read yet. */
    NONE,
    /** The business unit writes them. */
    DRAFT,
    /** They wait for whoever chaired the meeting. */
    SENT,
    CONFIRMED
  }

  /**
   * Minutes as they were sent.
   *
   * @param place the entry of the body's journal that sent them
   * @param chair the name of whoever confirms them
   * @param confirmed when they did
   * @param hash of that entry, once they did; empty before
   */
  public record Sending(
      long place, Instant at, String chair, Optional<Instant> confirmed, String hash) {}

  /** Somebody by name. */
  public record Person(String id, String name) {}

  /**
   * Minutes that wait for somebody.
   *
   * @param back whether they came back to be changed, and do not wait to be confirmed
   */
  public record Waiting(
      String body, String bodyName, String meeting, When startsAt, boolean back) {}

  /** Changes with whatever is written in them, and with each time they are sent or answered. */
  public String tag() {
    StringBuilder all = new StringBuilder(state + " " + version);
    sent.ifPresent(its -> all.append(' ').append(its.place()));
    parts.forEach(part -> all.append(' ').append(part.mark()));
    return Octets.utf8(all.toString()).sha256().hex().substring(0, MinutesPart.MARK);
  }

  /** Whether whoever looks may erase something that was written in them. */
  public boolean erases() {
    return caller.runs() && sent.isPresent() && parts.stream().anyMatch(MinutesPart::kept);
  }

  /** A part by its id. */
  public Optional<MinutesPart> part(String id) {
    return parts.stream().filter(part -> part.id().equals(id)).findFirst();
  }
}
