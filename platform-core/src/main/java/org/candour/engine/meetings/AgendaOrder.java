package org.candour.engine.meetings;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.candour.domain.journal.BusinessEvent.ItemOutcome;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;

/**
 * The order and numbers of a meeting's business and cases. It is worked out from the whole agenda,
 * so that an item has the same number for every reader.
 */
public record AgendaOrder(List<Position> positions) {
  public AgendaOrder {
    positions = List.copyOf(positions);
  }

  /**
   * An item's place on the agenda.
   *
   * @param number such as "2", or "2a" for a late item or one part of a joint decision
   */
  public record Position(String item, String number) {}

  /** Returns the order of a meeting, whose status must still have all of its items. */
  public static AgendaOrder of(BusinessAgenda business, MeetingStatus whole) {
    List<Position> positions = new ArrayList<>();
    for (BusinessItem item : business.at(whole.meeting())) {
      if (!item.hasOutcome(ItemOutcome.REMOVED)) {
        positions.add(new Position(item.id(), String.valueOf(positions.size() + 1)));
      }
    }
    int number = positions.size();
    char letter = 'a';
    List<ItemStanding> items = whole.items();
    for (int i = 0; i < items.size(); i++) {
      boolean continues = i > 0 && items.get(i).isJointWith(items.get(i - 1));
      boolean joint =
          continues || (i + 1 < items.size() && items.get(i).isJointWith(items.get(i + 1)));
      if (continues) {
        letter++;
      } else {
        number++;
        letter = 'a';
      }
      positions.add(new Position(items.get(i).item(), number + (joint ? "" + letter : "")));
    }
    return new AgendaOrder(positions);
  }

  /** Returns an item's number, or empty if it is not on the agenda. */
  public Optional<String> numberOf(String item) {
    return positions.stream()
        .filter(position -> position.item().equals(item))
        .map(Position::number)
        .findFirst();
  }

  /** Returns things in the order of their items, with any that are not on the agenda last. */
  public <T> List<T> sorted(List<T> things, Function<T, String> item) {
    List<String> ids = positions.stream().map(Position::item).toList();
    return things.stream()
        .sorted(
            Comparator.comparingInt(
                thing -> Math.floorMod(ids.indexOf(item.apply(thing)), ids.size() + 1)))
        .toList();
  }
}
