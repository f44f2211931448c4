package org.candour.engine.audit;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AuditEvent;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * A concern that an auditor raised.
 *
 * @param answers the latest of each answer
 * @param closedAt the sequence number of the entry that says what the lead did about it
 */
public record UrgentConcern(
    KnownEntry raised,
    String agency,
    String subject,
    Map<String, Value> answers,
    Optional<Long> closedAt) {
  /** Returns the concerns in these entries, oldest first. */
  public static List<UrgentConcern> in(Journal journal) {
    Map<Long, UrgentConcern> concerns = new LinkedHashMap<>();
    for (KnownEntry known : journal.known()) {
      if (known.isActive() && known.event() instanceof AuditEvent.AuditConcernRaised event) {
        concerns.put(
            known.sequence(),
            new UrgentConcern(
                known, event.agency(), event.subject(), event.answers(), Optional.empty()));
      } else if (known.isActive()
          && known.event() instanceof AuditEvent.AuditConcernUpdated event) {
        concerns.computeIfPresent(event.concern(), (sequence, concern) -> concern.updatedBy(known));
      }
    }
    return List.copyOf(concerns.values());
  }

  private UrgentConcern updatedBy(KnownEntry update) {
    Map<String, Value> all = new HashMap<>(answers);
    all.putAll(update.event().answers());
    return new UrgentConcern(
        raised,
        agency,
        subject,
        all,
        update.event().answers().containsKey(AuditFields.ACTION)
            ? Optional.of(update.sequence())
            : closedAt);
  }

  public long sequence() {
    return raised.sequence();
  }

  public boolean isOpen() {
    return closedAt.isEmpty();
  }

  public String text() {
    return AuditFields.text(answers, AuditFields.CONCERN);
  }

  public String sharedWith() {
    return AuditFields.text(answers, AuditFields.SHARED_WITH);
  }

  public Optional<LocalDate> sharedOn() {
    return AuditFields.day(answers, AuditFields.SHARED_ON);
  }

  public String action() {
    return AuditFields.text(answers, AuditFields.ACTION);
  }
}
