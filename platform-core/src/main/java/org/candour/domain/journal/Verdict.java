package org.candour.domain.journal;

import java.util.List;
import java.util.Map;
import org.candour.domain.criteria.Finding;
import org.candour.domain.storage.Stored;

/**
 * The result of validating an entry once, against the versions in its metadata.
 *
 * @param criteria the result of every sub-condition at that time, by rule id. It omits the values,
 *     so it survives erasure
 */
@Stored
public record Verdict(boolean effective, List<EntryFlag> marks, Map<String, Finding> criteria) {
  public Verdict {
    marks = List.copyOf(marks);
    criteria = Map.copyOf(criteria);
  }

  /** Returns an accepted verdict with no flags. */
  public static Verdict plain() {
    return new Verdict(true, List.of(), Map.of());
  }

  public boolean has(EntryFlag.Kind kind) {
    for (EntryFlag flag : marks) {
      if (flag.kind() == kind) {
        return true;
      }
    }
    return false;
  }
}
