package org.candour.engine.validation;

import java.util.List;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.rule.Reason;

/**
 * The engine's response to a proposal. A refusal is a value rather than an exception, so that it
 * can be recorded too.
 */
public sealed interface Ruling {
  /** Admits the entries, unless there is any reason to refuse them. */
  static Ruling of(List<JournalEntry> entries, List<Reason> refusals) {
    return refusals.isEmpty()
        ? new Admitted(entries)
        : new Refused(refusals.stream().distinct().toList());
  }

  /** The proposal is accepted, and these validated entries must be appended unchanged. */
  record Admitted(List<JournalEntry> entries) implements Ruling {
    public Admitted {
      entries = List.copyOf(entries);
    }
  }

  /** The proposal is refused, with every reason. Only the refusal may be recorded. */
  record Refused(List<Reason> reasons) implements Ruling {
    public Refused {
      reasons = List.copyOf(reasons);
    }
  }
}
