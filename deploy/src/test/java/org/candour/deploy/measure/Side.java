package org.candour.deploy.measure;

import java.util.List;

/** One of two engines that do the same work. Each method fails where its work was not done. */
interface Side extends AutoCloseable {
  /** How many entries bring a case into mid-course: six steps are done, three facts recorded. */
  int ENTRIES = 9;

  /** The rows of a page. */
  int PAGE = 25;

  /** Opens a case, and says by what it is found. */
  String open();

  /** The entries of a case that was just opened, to be recorded in this order. */
  List<Runnable> entries(String id);

  /** Reads a case in mid-course, whole and with its history. */
  void read(String id);

  /** Reads the first page of what is overdue in a year. */
  void overdue();

  /** Lets time pass, so that what is done once a minute is done again. */
  default void aMinuteLater() {}

  @Override
  default void close() {}
}
