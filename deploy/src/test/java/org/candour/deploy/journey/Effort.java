package org.candour.deploy.journey;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** What a case has cost its people, and a log of it. */
final class Effort {
  private final List<String> log = new ArrayList<>();
  private boolean counting = true;
  private boolean stopped;
  private int pages;
  private int fields;
  private final Set<String> tasks = new HashSet<>();

  /** Work that is not counted is still logged. */
  void count(boolean counted) {
    counting = counted && !stopped;
  }

  /** Counts nothing more. */
  void stop() {
    stopped = true;
    counting = false;
  }

  /** A task that takes several visits counts once. */
  void task(String person, String name) {
    if (counting) {
      tasks.add(name);
    }
    log.add((counting ? "" : "(not counted) ") + person + ": " + name);
  }

  void page(String how, int filled, Page page) {
    pages += counting ? 1 : 0;
    fields += counting ? filled : 0;
    log.add(
        "    "
            + how
            + (filled == 0 ? "" : ", with " + filled + " fields")
            + " -> "
            + page.html().title().replaceFirst(" [-–] .*", ""));
  }

  void note(String what) {
    log.add("      " + what);
  }

  /** Returns page loads, fields and tasks. */
  List<Integer> counts() {
    return List.of(pages, fields, tasks.size());
  }

  List<String> log() {
    return List.copyOf(log);
  }
}
