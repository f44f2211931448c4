package org.candour.engine.meetings;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import org.candour.domain.journal.MeetingEvent.AgendaOrdered;

/**
 * The order and numbers of a meeting's business and cases. It is worked out from the whole agenda,
 * so that an item has the same number for every reader.
 *
 * @param fixed the numbers that have gone out with a pack, by item, including any since removed
 */
public record AgendaOrder(List<Position> positions, Map<String, String> fixed) {
  public AgendaOrder {
    positions = List.copyOf(positions);
    fixed = Map.copyOf(fixed);
  }

  /**
   * An item's place on the agenda.
   *
   * @param number such as "2", or "2a" for a late item or one part of a joint decision
   * @param late whether it was added after the first pack was sent
   */
  public record Position(String item, String number, boolean late) {}

  /** Which way an item is moved. */
  public enum Direction {
    UP,
    DOWN
  }

  /** Returns the order of a meeting, whose status must still have all of its items. */
  public static AgendaOrder of(BusinessAgenda business, MeetingStatus whole) {
    return new AgendaNumbering(business, whole).order();
  }

  /** Returns an item's number, or empty if it is not on the agenda. */
  public Optional<String> numberOf(String item) {
    return positions.stream()
        .filter(position -> position.item().equals(item))
        .map(Position::number)
        .findFirst();
  }

  /** Whether an item was added after the first pack was sent. */
  public boolean isLate(String item) {
    return positions.stream().anyMatch(position -> position.item().equals(item) && position.late());
  }

  /** Returns things in the order of their items, with any that are not on the agenda last. */
  public <T> List<T> sorted(List<T> things, Function<T, String> item) {
    List<String> ids = items();
    return things.stream()
        .sorted(
            Comparator.comparingInt(
                thing -> Math.floorMod(ids.indexOf(item.apply(thing)), ids.size() + 1)))
        .toList();
  }

  /**
   * Returns the event that moves an item one place. Empty if its number is fixed, or it can go no
   * further. A late item cannot go first, because it takes the number of the item before it.
   */
  public Optional<AgendaOrdered> move(String meeting, String item, Direction direction) {
    List<List<String>> blocks = blocks();
    int from = blocks.stream().map(block -> block.contains(item)).toList().indexOf(true);
    int to = direction == Direction.UP ? from - 1 : from + 1;
    if (from < 0 || to < 0 || to == blocks.size() || fixed.containsKey(item)) {
      return Optional.empty();
    }
    if (to == 0 && fixed.containsKey(blocks.get(0).get(0))) {
      return Optional.empty();
    }
    Collections.swap(blocks, from, to);
    return Optional.of(
        new AgendaOrdered(
            meeting, withRemoved(blocks.stream().flatMap(List::stream).toList()), fixed));
  }

  /** Returns the event that fixes every number, or empty if they are all fixed already. */
  public Optional<AgendaOrdered> fix(String meeting) {
    Map<String, String> numbers = new HashMap<>(fixed);
    positions.forEach(position -> numbers.put(position.item(), position.number()));
    return numbers.equals(fixed)
        ? Optional.empty()
        : Optional.of(new AgendaOrdered(meeting, withRemoved(items()), numbers));
  }

  /** A removed item keeps its place, so that a late item after it keeps its number. */
  private List<String> withRemoved(List<String> items) {
    List<String> all = new ArrayList<>(items);
    for (String removed : new TreeSet<>(fixed.keySet())) {
      if (!all.contains(removed)) {
        long before =
            all.stream().takeWhile(item -> wholeNumber(item) < wholeNumber(removed)).count();
        all.add((int) before, removed);
      }
    }
    return all;
  }

  private int wholeNumber(String item) {
    return AgendaNumbering.wholePart(
        numberOf(item).or(() -> Optional.ofNullable(fixed.get(item))).orElseThrow());
  }

  private List<String> items() {
    return positions.stream().map(Position::item).toList();
  }

  /** Groups the items that nothing may come between: those that share a number, unless late. */
  private List<List<String>> blocks() {
    List<List<String>> blocks = new ArrayList<>();
    int previous = 0;
    for (Position position : positions) {
      int number = AgendaNumbering.wholePart(position.number());
      if (number != previous || (position.late() && !fixed.containsKey(position.item()))) {
        blocks.add(new ArrayList<>());
      }
      blocks.get(blocks.size() - 1).add(position.item());
      previous = number;
    }
    return blocks;
  }
}
