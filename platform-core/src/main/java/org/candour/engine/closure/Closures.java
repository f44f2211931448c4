package org.candour.engine.closure;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.engine.closure.Closure.State;
import org.candour.journal.Entry;
import org.candour.journal.Happening.DaysAnswered;
import org.candour.journal.Happening.DaysClosed;
import org.candour.journal.Happening.DaysOpened;

/** All of a partnership's closures, past and present, in the order entered. */
public record Closures(List<Closure> all) {
  public Closures {
    all = List.copyOf(all);
  }

  /**
   * Reads the closures from a partnership's journal. An entry that is not yet effective is awaiting
   * a second person.
   */
  public static Closures in(List<Entry> journal) {
    Map<Long, Closure> byPlace = new LinkedHashMap<>();
    for (Entry entry : journal) {
      if (entry.what() instanceof DaysClosed) {
        byPlace.put(
            entry.place(),
            entry.effective()
                ? new Closure(entry, State.CLOSED, Optional.empty())
                : new Closure(entry, State.TO_CLOSE, Optional.of(entry)));
      } else if (entry.what() instanceof DaysOpened it) {
        byPlace.computeIfPresent(
            it.place(),
            (place, closure) ->
                entry.effective()
                    ? closure.in(State.OPEN, Optional.empty())
                    : closure.in(State.TO_OPEN, Optional.of(entry)));
      } else if (entry.what() instanceof DaysAnswered it) {
        byPlace.replaceAll((place, closure) -> answered(closure, it));
      }
    }
    return new Closures(new ArrayList<>(byPlace.values()));
  }

  private static Closure answered(Closure closure, DaysAnswered it) {
    if (closure.asked().filter(entry -> entry.place() == it.place()).isEmpty()) {
      return closure;
    }
    boolean closed = (closure.state() == State.TO_CLOSE) == it.agreed();
    return closure.in(closed ? State.CLOSED : State.OPEN, Optional.empty());
  }

  /** Finds the closure created at this sequence number. */
  public Optional<Closure> at(long place) {
    return all.stream().filter(closure -> closure.place() == place).findFirst();
  }

  /** Finds the closure whose entry at this sequence number is awaiting a second person. */
  public Optional<Closure> asking(long place) {
    return all.stream()
        .filter(closure -> closure.asked().filter(entry -> entry.place() == place).isPresent())
        .findFirst();
  }

  /** Returns the closures that are in force or awaiting approval. */
  public List<Closure> standing() {
    return all.stream().filter(closure -> closure.state() != State.OPEN).toList();
  }
}
