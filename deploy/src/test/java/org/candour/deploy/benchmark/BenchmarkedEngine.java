package org.candour.deploy.benchmark;

import java.util.List;

/**
 * One of the two engines in the comparison benchmark. Each method fails if its work was not
 * actually done.
 */
interface BenchmarkedEngine extends AutoCloseable {
  /**
   * The number of entries that take a case part-way: six completed steps and three recorded facts.
   */
  int ENTRIES = 9;

  /** The number of rows on a page. */
  int PAGE = 25;

  /** Opens a case and returns its id. */
  String open();

  /** Returns the entries for a newly opened case, to be recorded in this order. */
  List<Runnable> entries(String id);

  /** Reads a part-way case in full, including its history. */
  void read(String id);

  /** Reads the first page of what will be overdue in a year. */
  void overdue();

  /** Advances the clock, so that once-a-minute work happens again. */
  default void aMinuteLater() {}

  /** Empties every cache of cases. */
  default void forgetCases() {}

  @Override
  default void close() {}
}
