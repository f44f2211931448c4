package org.candour.engine.meetings;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.candour.domain.journal.AgendaEvent.ItemListed;
import org.candour.domain.journal.BusinessEvent.ItemOutcome;
import org.candour.domain.journal.MeetingEvent.AgendaOrdered;
import org.candour.engine.meetings.AgendaOrder.Position;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;

/** Works out an {@link AgendaOrder} from a meeting's items and the order last chosen for them. */
final class AgendaNumbering {
  private static final int LETTERS = 26;

  private final MeetingStatus meeting;

  /** The items in the order that applies until one is chosen: business, and then cases. */
  private final List<String> items;

  /** The items of business in that order, including those that were removed. */
  private final List<String> business;

  private final AgendaOrdered chosen;
  private final Map<String, String> inFirstPack;

  AgendaNumbering(BusinessAgenda agenda, MeetingStatus meeting) {
    this.meeting = meeting;
    business = agenda.at(meeting.meeting()).stream().map(BusinessItem::id).toList();
    items =
        Stream.concat(
                agenda.at(meeting.meeting()).stream()
                    .filter(item -> !item.hasOutcome(ItemOutcome.REMOVED))
                    .map(BusinessItem::id),
                meeting.items().stream().map(ItemStanding::item))
            .toList();
    List<AgendaOrdered> orders = agenda.orders(meeting.meeting());
    chosen =
        orders.isEmpty()
            ? new AgendaOrdered(meeting.meeting(), List.of(), Map.of())
            : withCasesPutBack(orders.get(orders.size() - 1), agenda, items);
    inFirstPack =
        orders.stream()
            .map(AgendaOrdered::numbers)
            .filter(numbers -> !numbers.isEmpty())
            .findFirst()
            .orElse(Map.of());
  }

  /**
   * A case that is taken off and put back is a new item, but has the same number and place. The
   * former item keeps them too, because a sent pack still lists it.
   */
  private static AgendaOrdered withCasesPutBack(
      AgendaOrdered recorded, BusinessAgenda agenda, List<String> items) {
    List<ItemListed> listings = agenda.listings(recorded.meeting());
    List<String> sequence = new ArrayList<>(recorded.items());
    Map<String, String> numbers = new HashMap<>(recorded.numbers());
    for (ItemListed listed : listings) {
      String item = listed.item();
      for (ItemListed other : listings) {
        String number = numbers.get(other.item());
        if (number == null
            || numbers.containsKey(item)
            || !items.contains(item)
            || !isSameDecision(listed, other)) {
          continue;
        }
        boolean free =
            numbers.entrySet().stream()
                .filter(holder -> holder.getValue().equals(number))
                .allMatch(holder -> agenda.wasTakenOff(holder.getKey()));
        if (free || agenda.wasTakenOff(item)) {
          numbers.put(item, number);
          sequence.remove(item);
          sequence.add(sequence.indexOf(other.item()) + 1, item);
        }
      }
    }
    return new AgendaOrdered(recorded.meeting(), sequence, numbers);
  }

  private static boolean isSameDecision(ItemListed item, ItemListed other) {
    return item.caseId().equals(other.caseId())
        && item.review().equals(other.review())
        && item.step().equals(other.step());
  }

  AgendaOrder order() {
    boolean sent = !inFirstPack.isEmpty();
    Map<String, String> numbers = sent ? withLateItems(sequence()) : fromOne(sequence());
    List<Position> positions =
        items.stream()
            .map(
                item ->
                    new Position(
                        item,
                        Objects.requireNonNull(numbers.get(item)),
                        sent && !inFirstPack.containsValue(numbers.get(item))))
            .sorted(
                Comparator.comparingInt((Position position) -> wholePart(position.number()))
                    .thenComparing(Position::number))
            .toList();
    return new AgendaOrder(positions, chosen.numbers());
  }

  /**
   * Returns the chosen order, including items that have since left it. Newer business follows all
   * the business that would have come before it if no order had been chosen. A newer case goes
   * last.
   */
  private List<String> sequence() {
    List<String> sequence = new ArrayList<>(chosen.items());
    int last = -1;
    for (String item : business) {
      if (!sequence.contains(item) && items.contains(item)) {
        boolean cannotBeFirst = last < 0 && !inFirstPack.isEmpty();
        sequence.add(cannotBeFirst ? sequence.size() : last + 1, item);
      }
      last = Math.max(last, sequence.indexOf(item));
    }
    for (String item : items) {
      if (!sequence.contains(item)) {
        sequence.add(item);
      }
    }
    return sequence;
  }

  /** The same decision in several reviews of a case has one number, and a letter for each. */
  private Map<String, String> fromOne(List<String> sequence) {
    List<String> listed = sequence.stream().filter(items::contains).toList();
    Map<String, String> numbers = new HashMap<>();
    int number = 0;
    for (int i = 0; i < listed.size(); i++) {
      String item = listed.get(i);
      boolean continues = i > 0 && areJoint(item, listed.get(i - 1));
      boolean joint = continues || (i + 1 < listed.size() && areJoint(item, listed.get(i + 1)));
      if (!continues) {
        number++;
      }
      numbers.put(item, joint ? lettered(number, numbers) : Integer.toString(number));
    }
    return numbers;
  }

  private Map<String, String> withLateItems(List<String> sequence) {
    Map<String, String> numbers = new HashMap<>(chosen.numbers());
    int number = 1;
    for (String item : sequence) {
      String fixed = chosen.numbers().get(item);
      if (fixed != null) {
        number = wholePart(fixed);
      } else if (items.contains(item)) {
        numbers.put(item, lettered(number, numbers));
      }
    }
    return numbers;
  }

  private boolean areJoint(String item, String other) {
    return meeting
        .item(item)
        .flatMap(first -> meeting.item(other).filter(first::isJointWith))
        .isPresent();
  }

  /** Returns the first of 2a, 2b, … 2z, 2za that has not been used. */
  private static String lettered(int number, Map<String, String> used) {
    return Stream.iterate(0, index -> index + 1)
        .map(index -> number + "z".repeat(index / LETTERS) + (char) ('a' + index % LETTERS))
        .filter(candidate -> !used.containsValue(candidate))
        .findFirst()
        .orElseThrow();
  }

  /** Returns 2 for both "2" and "2a". */
  static int wholePart(String number) {
    return Integer.parseInt(number.replaceAll("[a-z]", ""));
  }
}
