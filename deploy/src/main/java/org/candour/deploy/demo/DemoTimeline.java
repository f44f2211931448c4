package org.candour.deploy.demo;

/** Takes the demo's work that is not a line of a case's script, to be done at its time. */
interface DemoTimeline {
  /** Returns the dates, which count from the first start whatever the clock shows. */
  DemoScriptDates dates();

  /** Has some work done at a time such as {@code T-3 10:00}, after any other work of that time. */
  void at(String when, Runnable work);
}
