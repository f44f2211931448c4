package org.candour.engine.meetings;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.journal.Sitting;
import org.candour.domain.quorum.QuorumVerdict;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;

/**
 * The status of a body's meeting: who is present, and whether each item is quorate.
 *
 * @param startsAt the latest scheduled start
 * @param cancelled whether it is cancelled
 * @param chair the person who last took the chair, if they are present
 */
public record MeetingStatus(
    String body,
    String bodyName,
    String meeting,
    EventTime startsAt,
    MeetingMode mode,
    boolean cancelled,
    List<Attendee> present,
    List<Attendee> left,
    Optional<PersonId> chair,
    List<ItemStanding> items) {
  public MeetingStatus {
    present = List.copyOf(present);
    left = List.copyOf(left);
    items = List.copyOf(items);
  }

  /** The placeholder for an item's outcome that the viewer may not see yet. */
  public static final String NOT_SHOWN = "outcome not yet available to you";

  /** The outcome of an item that was deferred. No real option has a space in its id. */
  public static final String DEFERRED = "deferred to another meeting";

  /** Returns a copy that hides how, and whether, these items were concluded. */
  public MeetingStatus withholding(Set<String> itemIds) {
    return with(items.stream().map(i -> itemIds.contains(i.item()) ? i.withheld() : i).toList());
  }

  /** Returns a copy with only these items. */
  public MeetingStatus only(Set<String> itemIds) {
    return with(items.stream().filter(i -> itemIds.contains(i.item())).toList());
  }

  /** Returns a copy with its items in the agenda's order. */
  public MeetingStatus inOrder(AgendaOrder order) {
    return with(order.sorted(items, ItemStanding::item));
  }

  private MeetingStatus with(List<ItemStanding> shown) {
    return new MeetingStatus(
        body, bodyName, meeting, startsAt, mode, cancelled, present, left, chair, shown);
  }

  /** Returns whether any attendance is recorded. */
  public boolean attended() {
    return !present.isEmpty() || !left.isEmpty();
  }

  public Optional<ItemStanding> item(String id) {
    return items.stream().filter(i -> i.item().equals(id)).findFirst();
  }

  /**
   * The status of one agenda item.
   *
   * @param chair a description of who chairs it, or a statement that the framework does not say
   * @param designatedChair the person due to chair it, if the framework points to exactly one
   * @param mayChair the participants who may chair; all of them if the framework does not say
   * @param underChair the reason, if any, why it cannot be decided under the current chair
   * @param sitting the snapshot that a decision taken now would rely on
   * @param invited the people invited to this item, which gives them access to no other
   */
  public record ItemStanding(
      String item,
      String caseId,
      String review,
      String step,
      QuorumVerdict quorum,
      String chair,
      Optional<PersonId> designatedChair,
      List<PersonId> mayChair,
      Optional<Reason> underChair,
      Sitting sitting,
      Optional<String> concluded,
      List<PersonId> invited) {
    public ItemStanding {
      mayChair = List.copyOf(mayChair);
      invited = List.copyOf(invited);
    }

    public boolean isDeferred() {
      return concluded.equals(Optional.of(DEFERRED));
    }

    /** Whether the other item is the same decision in another review of the same case. */
    public boolean isJointWith(ItemStanding other) {
      return caseId.equals(other.caseId) && step.equals(other.step) && !review.equals(other.review);
    }

    ItemStanding withheld() {
      return new ItemStanding(
          item,
          caseId,
          review,
          step,
          quorum,
          chair,
          designatedChair,
          mayChair,
          underChair,
          sitting,
          Optional.of(NOT_SHOWN),
          invited);
    }
  }
}
