package org.candour.config.error;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.candour.config.error.FrameworkError.Category;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.rule.SpellingSuggester;

/**
 * Collects the validation errors and warnings of one document. Beyond {@link #MOST} errors it
 * records only that there are more.
 */
public final class ErrorCollector {
  /** The maximum number of errors listed, and separately of warnings. */
  public static final int MOST = 200;

  private static final int OVERHEAD_BYTES = 400;

  private final Set<FrameworkError> found = new LinkedHashSet<>();
  private final Set<FrameworkError> warnings = new LinkedHashSet<>();
  private final KeyListener keyListener;
  private boolean truncated;

  /** Notified, after a section has been parsed, of the keys that its parser looked up. */
  public interface KeyListener {
    void keys(SourceLocation location, Set<String> keys);
  }

  public ErrorCollector() {
    this((location, keys) -> {});
  }

  public ErrorCollector(KeyListener keyListener) {
    this.keyListener = keyListener;
  }

  /** Notifies the listener that a section has been parsed and which keys were looked up. */
  public void sectionParsed(SourceLocation location, Set<String> keys) {
    keyListener.keys(location, keys);
  }

  public void add(SourceLocation location, Kind kind, String... arguments) {
    add(new FrameworkError(location, kind, List.of(arguments)));
  }

  private void add(FrameworkError error) {
    Set<FrameworkError> frameworkErrors =
        error.kind().sort() == Category.WARNING ? warnings : found;
    if (frameworkErrors.size() < MOST) {
      frameworkErrors.add(error);
    } else if (frameworkErrors == found) {
      truncated = true;
    }
  }

  /** Adds errors and warnings collected separately for the same document. */
  public void addAll(ErrorCollector others) {
    others.found.forEach(this::add);
    others.warnings.forEach(this::add);
    truncated |= others.truncated;
  }

  /**
   * Suggests the known word closest to an unknown one. Returns an empty string if none is close or
   * the collector is full.
   */
  public String nearest(String word, Collection<String> known) {
    return isFull() ? "" : SpellingSuggester.closest(word, known).orElse("");
  }

  /** Estimates the heap that the collector retains. */
  public long estimatedBytes() {
    long bytes = OVERHEAD_BYTES;
    for (Set<FrameworkError> errors : List.of(found, warnings)) {
      for (FrameworkError error : errors) {
        long arguments = error.arguments().stream().mapToLong(String::length).sum();
        bytes += OVERHEAD_BYTES + 2 * (error.location().path().length() + arguments);
      }
    }
    return bytes;
  }

  /** Returns whether the maximum number of errors has been reached. */
  public boolean isFull() {
    return found.size() >= MOST;
  }

  /** Returns whether there are no errors. Warnings do not count. */
  public boolean hasNoErrors() {
    return found.isEmpty();
  }

  /** Returns the errors, without warnings, in document order. */
  public List<FrameworkError> all() {
    List<FrameworkError> all = inOrder(found);
    if (truncated) {
      all.add(
          new FrameworkError(
              new SourceLocation("", 1, 1), Kind.AND_MORE, List.of(Integer.toString(MOST))));
    }
    return List.copyOf(all);
  }

  /** Returns the warnings in document order, up to the maximum. */
  public List<FrameworkError> warnings() {
    return List.copyOf(inOrder(warnings));
  }

  private static List<FrameworkError> inOrder(Set<FrameworkError> frameworkErrors) {
    List<FrameworkError> all = new ArrayList<>(frameworkErrors);
    all.sort(
        Comparator.comparingInt((FrameworkError d) -> d.location().line())
            .thenComparingInt(d -> d.location().column()));
    return all;
  }
}
