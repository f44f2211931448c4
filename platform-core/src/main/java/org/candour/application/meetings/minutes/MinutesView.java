package org.candour.application.meetings.minutes;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.domain.time.EventTime;
import org.candour.proof.ByteString;

/**
 * A meeting's minutes as shown to a user.
 *
 * @param version the version number, from 1; 0 if none is available to the viewer
 * @param confirmed the number of confirmed versions
 * @param layout the layout that they were sent in, or else the current one
 * @param sent the recipient and outcome; empty if the minutes have not been sent
 * @param returnReason the reason they were returned, while they are being revised; otherwise empty
 * @param canEdit whether the viewer may edit the minutes
 * @param confirms whether the minutes await the viewer's confirmation
 * @param chairs the people who may confirm the minutes, if the viewer may send them
 */
public record MinutesView(
    Caller caller,
    String body,
    String bodyName,
    String meeting,
    EventTime startsAt,
    int version,
    int confirmed,
    State state,
    MinutesLayout layout,
    Optional<Sending> sent,
    String returnReason,
    List<MinutesPart> parts,
    Omissions omissions,
    boolean canEdit,
    boolean confirms,
    List<Person> chairs) {
  public MinutesView {
    parts = List.copyOf(parts);
    chairs = List.copyOf(chairs);
  }

  /**
   * The items that are left out because the viewer cannot access their cases.
   *
   * @param undeclared the references of the cases omitted until the viewer declares their interests
   * @param allowConfirmation whether the viewer is still shown enough to confirm the minutes
   */
  public record Omissions(int count, List<String> undeclared, boolean allowConfirmation) {
    static final Omissions NONE = new Omissions(0, List.of(), true);

    public Omissions {
      undeclared = List.copyOf(undeclared);
    }
  }

  /** The status of the minutes. */
  public enum State {
    /** Nothing is available to read yet. */
    NONE,
    /** Being drafted by the business unit. */
    DRAFT,
    /** Awaiting confirmation by the meeting's chair. */
    SENT,
    CONFIRMED
  }

  /**
   * The sending of minutes for confirmation.
   *
   * @param sequence the sequence number of the entry in the body's journal that sent them
   * @param chair the name of the person who confirms them
   * @param confirmed when they were confirmed
   * @param hash the hash of that entry once confirmed; empty until then
   */
  public record Sending(
      long sequence, Instant at, String chair, Optional<Instant> confirmed, String hash) {}

  /** A person with their display name and, if they are away, their last day of absence. */
  public record Person(String id, String name, Optional<LocalDate> awayUntil) {}

  /**
   * Minutes that await a user.
   *
   * @param returned whether they were returned for changes, rather than awaiting confirmation
   */
  public record Waiting(
      String body,
      String bodyName,
      String meeting,
      EventTime startsAt,
      boolean returned,
      Instant since) {}

  /**
   * Returns a version tag that changes whenever the minutes are edited, sent, confirmed or
   * returned.
   */
  public String tag() {
    StringBuilder all = new StringBuilder(state + " " + version);
    sent.ifPresent(sending -> all.append(' ').append(sending.sequence()));
    parts.forEach(part -> all.append(' ').append(part.versionTag()));
    return ByteString.utf8(all.toString()).sha256().hex().substring(0, MinutesPart.TAG_LENGTH);
  }

  /** Returns whether the viewer may erase any of the notes. */
  public boolean canErase() {
    return caller.inBusinessUnit()
        && sent.isPresent()
        && parts.stream().anyMatch(MinutesPart::kept);
  }

  public Optional<MinutesPart> part(String id) {
    return parts.stream().filter(part -> part.id().equals(id)).findFirst();
  }

  /** Returns the number of items that the viewer is not shown. */
  public int leftOut() {
    return omissions.count();
  }

  /** Returns whether the viewer may start the next version from this one. */
  public boolean canCorrect() {
    return state == State.CONFIRMED
        && version == confirmed
        && caller.inBusinessUnit()
        && !caller.closed();
  }
}
