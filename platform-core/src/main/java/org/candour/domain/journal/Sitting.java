package org.candour.domain.journal;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.ChairTurn;
import org.candour.domain.quorum.vote.Vote;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/**
 * A snapshot of the meeting at which a decision was made, so that an exported case can be verified
 * on its own.
 *
 * @param place the sequence number of the last entry it reflects in the body's journal
 * @param hash that entry's hash, in hex
 * @param chair the recorded chair; empty if there was none or they had left
 * @param present the attendees for this item at that time, excluding those with an interest in it
 * @param withdrawn how many stood aside because of an interest
 * @param filled the number of holders of each seat that day, by seat; empty if not recorded
 * @param aside the posts and agencies of those who stood aside, which a rota of chairs skips
 */
@Stored
public record Sitting(
    String body,
    String meeting,
    String item,
    long place,
    String hash,
    Optional<PersonId> chair,
    List<Attendee> present,
    List<Vote> votes,
    int withdrawn,
    Map<String, Integer> filled,
    Set<ChairTurn> aside) {

  public Sitting {
    present = List.copyOf(present);
    votes = List.copyOf(votes);
    filled = filled == null ? Map.of() : Map.copyOf(filled);
    aside = aside == null ? Set.of() : Set.copyOf(aside);
  }

  /** Returns whether this is a snapshot of the given agenda item. */
  public boolean isOf(String bodyId, String meetingId, String itemId) {
    return body.equals(bodyId) && meeting.equals(meetingId) && item.equals(itemId);
  }

  /** Returns the chair's attendance, once for each seat they occupy. Empty if they stood aside. */
  public List<Attendee> chairing() {
    return present.stream().filter(a -> chair.filter(a.person()::equals).isPresent()).toList();
  }

  public Sitting voting(List<Vote> cast) {
    return new Sitting(
        body, meeting, item, place, hash, chair, present, cast, withdrawn, filled, aside);
  }
}
