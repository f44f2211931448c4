package org.candour.engine.tasks;

import java.util.List;
import java.util.Optional;

/**
 * The work in one case of an agency or role that has no one to do it. It holds no personal text.
 *
 * @param invited whether someone has been invited, and will get the work once they accept
 */
public record UnheldWork(TaskOwner owner, boolean invited, List<Item> items) {
  /** What a piece of work arose from. */
  public enum Source {
    TASK,
    ACTION,
    /** A bulletin or a learning event. */
    LEARNING
  }

  /**
   * One piece of work.
   *
   * @param id the task's code, or the id of the action, bulletin or event
   * @param name an instruction that says what it is
   */
  public record Item(Source source, String id, String name) {}

  /** Whether it includes a task, which can be done only by someone who can open the case. */
  public boolean needsAccess() {
    return items.stream().anyMatch(item -> item.source() == Source.TASK);
  }

  /** Returns the part that concerns one action, bulletin or event, if any does. */
  public Optional<UnheldWork> about(String id) {
    List<Item> matching = items.stream().filter(item -> item.id().equals(id)).toList();
    return matching.isEmpty()
        ? Optional.empty()
        : Optional.of(new UnheldWork(owner, invited, matching));
  }
}
