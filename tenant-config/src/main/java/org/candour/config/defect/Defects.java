package org.candour.config.defect;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.candour.config.defect.Defect.Kind;
import org.candour.config.defect.Defect.Sort;
import org.candour.rule.Nearest;

/**
 * Collects the validation errors and warnings of one document. Beyond {@link #MOST} errors it
 * records only that there are more.
 */
public final class Defects {
  /** The maximum number of errors listed, and separately of warnings. */
  public static final int MOST = 200;

  private final Set<Defect> found = new LinkedHashSet<>();
  private final Set<Defect> warnings = new LinkedHashSet<>();
  private final Asked asked;
  private boolean more;

  /** Notified, after a section has been parsed, of the keys that its parser looked up. */
  public interface Asked {
    void keys(Place place, Set<String> keys);
  }

  public Defects() {
    this((place, keys) -> {});
  }

  public Defects(Asked asked) {
    this.asked = asked;
  }

  /** Notifies the listener that a section has been parsed and which keys were looked up. */
  public void read(Place place, Set<String> keys) {
    asked.keys(place, keys);
  }

  public void add(Place place, Kind kind, String... arguments) {
    Defect defect = new Defect(place, kind, List.of(arguments));
    Set<Defect> its = kind.sort() == Sort.WARNING ? warnings : found;
    if (its.size() < MOST) {
      its.add(defect);
    } else if (its == found) {
      more = true;
    }
  }

  /** Adds errors and warnings collected separately for the same document. */
  public void addAll(Defects others) {
    others.found.forEach(
        its -> add(its.place(), its.kind(), its.arguments().toArray(String[]::new)));
    others.warnings.forEach(
        its -> add(its.place(), its.kind(), its.arguments().toArray(String[]::new)));
    more |= others.more;
  }

  /**
   * Suggests the known word closest to an unknown one. Returns an empty string if none is close or
   * the collector is full.
   */
  public String nearest(String word, Collection<String> known) {
    return full() ? "" : Nearest.to(word, known).orElse("");
  }

  /** Returns whether the maximum number of errors has been reached. */
  public boolean full() {
    return found.size() >= MOST;
  }

  /** Returns whether there are no errors. Warnings do not count. */
  public boolean none() {
    return found.isEmpty();
  }

  /** Returns the errors, without warnings, in document order. */
  public List<Defect> all() {
    List<Defect> all = inOrder(found);
    if (more) {
      all.add(new Defect(new Place("", 1, 1), Kind.AND_MORE, List.of(Integer.toString(MOST))));
    }
    return List.copyOf(all);
  }

  /** Returns the warnings in document order, up to the maximum. */
  public List<Defect> warnings() {
    return List.copyOf(inOrder(warnings));
  }

  private static List<Defect> inOrder(Set<Defect> some) {
    List<Defect> all = new ArrayList<>(some);
    all.sort(
        Comparator.comparingInt((Defect d) -> d.place().line())
            .thenComparingInt(d -> d.place().column()));
    return all;
  }
}
