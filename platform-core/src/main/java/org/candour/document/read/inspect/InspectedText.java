package org.candour.document.read.inspect;

import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Everything that could be read from a file, and a count of what could not. */
public record InspectedText(List<TextBlock> blocks, Map<UncheckedKind, Integer> unchecked)
    implements Serializable {
  /** The largest file that is read, in bytes. */
  public static final int MAX_BYTES = 50 * 1024 * 1024;

  public InspectedText {
    blocks = List.copyOf(blocks);
    unchecked = Map.copyOf(unchecked);
  }

  /** Returns the counts in the order of their kinds. */
  @Override
  public Map<UncheckedKind, Integer> unchecked() {
    return new TreeMap<>(unchecked);
  }

  /** Returns the result for a file that was not read at all. */
  public static InspectedText unread(UncheckedKind why) {
    return new InspectedText(List.of(), Map.of(why, 1));
  }
}
