package org.candour.deploy.stories;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Counts the page loads and filled fields of each job in a story. */
final class StoryEffortCounter {
  private final Map<String, Integer> pages = new LinkedHashMap<>();
  private final Map<String, Integer> fields = new LinkedHashMap<>();
  private String now = "";

  /** Attributes what follows to this job, or to none if the name is empty. */
  void begin(String job) {
    now = job;
    pages.putIfAbsent(job, 0);
    fields.putIfAbsent(job, 0);
  }

  void page() {
    pages.merge(now, 1, Integer::sum);
  }

  void fields(int filled) {
    fields.merge(now, filled, Integer::sum);
  }

  @Override
  public String toString() {
    return pages.keySet().stream()
        .filter(job -> !job.isEmpty())
        .map(job -> "| " + job + " | " + pages.get(job) + ", " + fields.get(job) + " |")
        .collect(Collectors.joining("\n"));
  }
}
