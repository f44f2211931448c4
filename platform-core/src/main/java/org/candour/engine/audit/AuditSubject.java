package org.candour.engine.audit;

import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.journal.AuditEvent;
import org.candour.domain.journal.JournalEntry;

/** A person whose files are audited. The details are empty for a reader who may not see them. */
public record AuditSubject(String id, String name, Optional<LocalDate> born, String number) {
  /** Takes the place of a subject's id in a self-assessment. */
  public static final String SELF = "self";

  private static final String PREFIX = "subject-";

  public static AuditSubject of(AuditEvent.AuditSubjectRecorded event) {
    return new AuditSubject(
        event.subject(),
        AuditFields.text(event.answers(), AuditFields.NAME),
        AuditFields.day(event.answers(), AuditFields.BORN),
        AuditFields.text(event.answers(), AuditFields.NUMBER));
  }

  /** Returns the id for the next subject. An id is never reused. */
  public static String nextId(List<JournalEntry> journal) {
    return PREFIX
        + (1
            + journal.stream()
                .flatMap(
                    entry ->
                        entry.event() instanceof AuditEvent.AuditSubjectRecorded recorded
                            ? Stream.of(recorded.subject())
                            : Stream.<String>empty())
                .distinct()
                .count());
  }

  /** Returns the label that identifies no one, such as "Subject 2". */
  public static String label(String id) {
    return id.equals(SELF) ? "Self-assessment" : "Subject " + id.replace(PREFIX, "");
  }

  public String label() {
    return label(id);
  }

  /** Returns the label, followed by the name if the reader may see it. */
  public String title() {
    return name.isEmpty() ? label() : label() + ": " + name;
  }

  /** Whether the two have the same number, or the same name with nothing to tell them apart. */
  public boolean isSamePersonAs(AuditSubject other) {
    if (!number.isEmpty() && !other.number.isEmpty() && key(number).equals(key(other.number))) {
      return true;
    }
    return key(name).equals(key(other.name))
        && (born.isEmpty() || other.born.isEmpty() || born.equals(other.born));
  }

  private static String key(String text) {
    return text.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]", "");
  }
}
