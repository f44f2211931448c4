package org.candour.document.read.table;

import java.util.NavigableMap;
import java.util.TreeMap;

/** The rows or the columns of a sheet, counted from zero, with their sizes in points. */
final class SheetAxis {
  private static final double LEAST_SIZE = 3;

  /** How far a shape may reach into a cell without hiding a letter. */
  private static final double MARGIN = 5;

  private record Band(int last, double size, CellFormat format) {}

  private final NavigableMap<Integer, Band> bands = new TreeMap<>();
  private Band usual;

  SheetAxis(double size) {
    usual = new Band(0, size, CellFormat.NONE);
  }

  double usualSize() {
    return usual.size();
  }

  void usualSize(double size) {
    usual = new Band(0, size, CellFormat.NONE);
  }

  void set(int first, int last, double size, CellFormat format) {
    var before = bands.lowerEntry(first);
    bands.put(
        before != null && before.getValue().equals(new Band(first - 1, size, format))
            ? before.getKey()
            : first,
        new Band(last, size, format));
  }

  private Band band(int index) {
    var found = bands.floorEntry(index);
    return found == null || found.getValue().last() < index ? usual : found.getValue();
  }

  double size(int index) {
    return band(index).size();
  }

  CellFormat format(int index) {
    return band(index).format();
  }

  boolean isHidden(int index) {
    return size(index) < LEAST_SIZE;
  }

  /**
   * Returns the row or column that a shape first covers, if it starts this far beyond another's
   * edge.
   */
  int firstCovered(int from, double points) {
    return advance(from, points + MARGIN);
  }

  int lastCovered(int from, double points) {
    return points < MARGIN ? from - 1 : advance(from, points - MARGIN);
  }

  private int advance(int from, double points) {
    int index = from;
    for (double left = points;
        left >= size(index) && index - from < TableLimits.DEFAULT.rows();
        index++) {
      left -= size(index);
    }
    return index;
  }
}
