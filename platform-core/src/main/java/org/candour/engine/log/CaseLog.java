package org.candour.engine.log;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.journal.NoteEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** Reads the log from a case's entries, or from those of them that one person may see. */
public record CaseLog(Journal journal) {
  /**
   * A to-do.
   *
   * @param set the entry that first set it, with any correction applied
   * @param owner its owner after any change
   * @param dueOn its date after any change
   */
  public record ToDo(KnownEntry set, PersonId owner, LocalDate dueOn, boolean done) {
    /** Returns the entry of the log that it belongs to. */
    public long entry() {
      return ((LogEvent.ToDoSet) set.event()).entry();
    }

    public String what() {
      return set.event().displayTextOf(LogEvent.ToDoSet.WHAT);
    }
  }

  private static boolean isEntry(KnownEntry known) {
    return known.isActive()
        && (known.event() instanceof LogEvent.LogEntryAdded || known.event() instanceof NoteEvent);
  }

  /** Returns the calls, emails and notes that have not been withdrawn, in the order added. */
  public List<KnownEntry> entries() {
    return journal.known().stream().filter(CaseLog::isEntry).toList();
  }

  public Optional<KnownEntry> entry(long sequence) {
    return journal.find(sequence).filter(CaseLog::isEntry);
  }

  /** Returns the entry that is pinned as "Where we are". */
  public Optional<KnownEntry> pinned() {
    return journal
        .active(LogEvent.LogEntryPinned.class)
        .reduce((earlier, later) -> later)
        .filter(LogEvent.LogEntryPinned::pinned)
        .flatMap(pin -> entry(pin.entry()));
  }

  /**
   * Returns the date that was promised in each call. One call promises one date for all its tasks.
   */
  public Map<Long, LocalDate> promises() {
    Map<Long, LocalDate> byCall = new HashMap<>();
    journal
        .active(LogEvent.TaskChased.class)
        .filter(chased -> chased.entry().isPresent() && chased.promised().isPresent())
        .forEach(
            chased -> byCall.put(chased.entry().orElseThrow(), chased.promised().orElseThrow()));
    return byCall;
  }

  /** Returns the to-dos in the order set. A to-do remains if its entry is withdrawn. */
  public List<ToDo> toDos() {
    Set<Long> closed =
        journal
            .active(LogEvent.ToDoClosed.class)
            .map(LogEvent.ToDoClosed::toDo)
            .collect(Collectors.toSet());
    Map<Long, ToDo> toDos = new LinkedHashMap<>();
    for (KnownEntry known : journal.activeEntries(LogEvent.ToDoSet.class).toList()) {
      LogEvent.ToDoSet set = (LogEvent.ToDoSet) known.event();
      if (set.changes().isPresent()) {
        toDos.computeIfPresent(
            set.changes().get(),
            (first, toDo) -> new ToDo(toDo.set(), set.owner(), set.dueOn(), toDo.done()));
      } else {
        toDos.put(
            known.sequence(),
            new ToDo(known, set.owner(), set.dueOn(), closed.contains(known.sequence())));
      }
    }
    return List.copyOf(toDos.values());
  }

  /** Finds the to-do that an entry first set, unless it is done. */
  public Optional<ToDo> openToDo(long sequence) {
    return toDos().stream()
        .filter(toDo -> toDo.set().sequence() == sequence && !toDo.done())
        .findFirst();
  }
}
