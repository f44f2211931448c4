package org.candour.application.reporting.smallnumbers;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Chooses the cells of a table to withhold: the small ones, then their complements. */
final class CellSuppression {

  private record Position(int row, int column) {}

  private final List<List<Long>> counts;
  private final List<List<Long>> unseen;
  private final List<List<Position>> lines = new ArrayList<>();
  private final Set<Position> withheld = new LinkedHashSet<>();
  private final int height;
  private final int width;

  CellSuppression(List<List<Long>> counts, List<List<Long>> unseen) {
    this.counts = counts;
    this.unseen = unseen;
    height = counts.size();
    width = counts.get(0).size();
    for (int row = 0; row < height; row++) {
      lines.add(row(row));
    }
    for (int column = 0; column < width; column++) {
      lines.add(column(column));
    }
  }

  List<List<Count>> apply() {
    lines.stream()
        .flatMap(List::stream)
        .filter(cell -> SmallNumbers.isSmall(count(cell)) || SmallNumbers.isSmall(unseen(cell)))
        .forEach(withheld::add);
    int before;
    do {
      before = withheld.size();
      lines.forEach(this::protect);
      if (withheld.size() == before && height > 1 && width > 1) {
        withheld.stream().filter(this::isSolvable).findFirst().ifPresent(this::surround);
      }
    } while (withheld.size() > before);
    return IntStream.range(0, height)
        .mapToObj(
            row ->
                row(row).stream()
                    .map(
                        cell -> withheld.contains(cell) ? Count.WITHHELD : Count.exact(count(cell)))
                    .toList())
        .toList();
  }

  /**
   * Withholds the smallest other cells of a line until its total leaves each withheld cell free to
   * be anything from 1 to 4. If the line has too few cases for that, its zeros go too.
   */
  private void protect(List<Position> line) {
    List<Position> candidates =
        line.stream()
            .filter(cell -> !withheld.contains(cell))
            .sorted(
                Comparator.comparing((Position cell) -> unseen(cell) == 0)
                    .thenComparingLong(this::unseen))
            .toList();
    for (Position candidate : candidates) {
      List<Position> hidden = line.stream().filter(withheld::contains).toList();
      long slack = hidden.stream().mapToLong(this::unseen).sum() - hidden.size();
      if (hidden.isEmpty() || (hidden.size() > 1 && slack >= SmallNumbers.THRESHOLD - 2)) {
        return;
      }
      withheld.add(candidate);
    }
  }

  /** Whether the totals determine a cell, because it is on no cycle of withheld cells. */
  private boolean isSolvable(Position target) {
    Set<Integer> rows = new HashSet<>(Set.of(target.row()));
    Set<Integer> columns = new HashSet<>();
    boolean grew = true;
    while (grew) {
      grew = false;
      for (Position cell : withheld) {
        if (!cell.equals(target) && rows.contains(cell.row()) != columns.contains(cell.column())) {
          rows.add(cell.row());
          columns.add(cell.column());
          grew = true;
        }
      }
    }
    return !columns.contains(target.column());
  }

  /** Completes a rectangle of withheld cells, which is the shortest cycle. */
  private void surround(Position cell) {
    int row = (cell.row() + 1) % height;
    int column = (cell.column() + 1) % width;
    withheld.addAll(
        List.of(
            new Position(row, cell.column()),
            new Position(cell.row(), column),
            new Position(row, column)));
  }

  private List<Position> row(int row) {
    return IntStream.range(0, width).mapToObj(column -> new Position(row, column)).toList();
  }

  private List<Position> column(int column) {
    return IntStream.range(0, height).mapToObj(row -> new Position(row, column)).toList();
  }

  private long count(Position cell) {
    return counts.get(cell.row()).get(cell.column());
  }

  private long unseen(Position cell) {
    return unseen.get(cell.row()).get(cell.column());
  }
}
