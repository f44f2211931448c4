package org.candour.domain.quorum;

import java.util.List;
import java.util.Map;
import org.candour.domain.body.Seat;

/**
 * The number of holders, present or not, of each seat that counts towards a body's quorum.
 *
 * @param known whether the numbers were recorded
 */
public record SeatOccupancy(boolean known, List<Line> lines) {
  public SeatOccupancy {
    lines = List.copyOf(lines);
  }

  /** A seat and its number of holders. */
  public record Line(Seat seat, int people) {}

  public static SeatOccupancy notKnown() {
    return new SeatOccupancy(false, List.of());
  }

  /**
   * Creates the occupancy of the seats that apply to a case.
   *
   * @param people the number of holders by seat; empty if not recorded
   */
  public static SeatOccupancy of(List<Seat> seats, Map<String, Integer> people) {
    return people.isEmpty()
        ? notKnown()
        : new SeatOccupancy(
            true,
            seats.stream()
                .filter(Seat::counts)
                .map(seat -> new Line(seat, people.getOrDefault(seat.id(), 0)))
                .toList());
  }

  int holdersIn(SeatClass seats) {
    return lines.stream()
        .filter(line -> seats.includes(line.seat().tags()))
        .mapToInt(Line::people)
        .sum();
  }
}
