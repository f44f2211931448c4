package org.candour.engine.access;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.journal.AuditEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;

/** What one person may read of an audit. See {@link Audience#AUDIT}. */
final class AuditReader {
  private final CaseReader reader;
  private final boolean oversees;
  private final boolean asked;
  private final boolean owes;
  private final Map<String, Long> currentSubjects = new HashMap<>();
  private final Set<Long> ownConcerns = new HashSet<>();

  AuditReader(CaseReader reader, Assessment assessment, List<JournalEntry> journal) {
    this.reader = reader;
    Optional<ReviewStatus> matter = assessment.matter();
    this.oversees =
        reader.audits()
            || matter
                .filter(
                    review ->
                        review.type().referral().by().stream()
                            .anyMatch(owner -> reader.holds(owner, review)))
                .isPresent();
    Optional<StepStatus> returns =
        matter.flatMap(
            review -> review.type().audit().flatMap(rules -> review.step(rules.returns())));
    List<String> own =
        oversees
            ? List.of()
            : returns.stream()
                .flatMap(step -> step.agencies().stream())
                .filter(reader::represents)
                .toList();
    this.asked =
        !own.isEmpty() && returns.filter(step -> step.state() == StepStatus.State.WAITS).isEmpty();
    this.owes =
        returns
            .filter(
                step ->
                    step.state() == StepStatus.State.OPEN
                        && !step.byAgency().keySet().containsAll(own))
            .isPresent();
    for (JournalEntry entry : journal) {
      if (entry.event() instanceof AuditEvent.AuditSubjectRecorded recorded) {
        currentSubjects.put(recorded.subject(), entry.sequence());
      } else if (entry.event() instanceof AuditEvent.AuditSubjectRemoved removed) {
        currentSubjects.remove(removed.subject());
      } else if (entry.event() instanceof AuditEvent.AuditConcernRaised concern
          && reader.represents(concern.agency())) {
        ownConcerns.add(entry.sequence());
      }
    }
  }

  /** Whether they read the entry with its answers. */
  boolean readsWhole(JournalEntry entry) {
    AuditEvent event = (AuditEvent) entry.event();
    boolean fullReader = reader.reads(event.review());
    if (oversees) {
      return true;
    }
    if (event instanceof AuditEvent.AuditSubjectRecorded) {
      return asked && currentSubjects.containsValue(entry.sequence());
    }
    if (event instanceof AuditEvent.AuditFormSent form) {
      return (fullReader && !owes) || reader.represents(form.agency());
    }
    if (event instanceof AuditEvent.AuditModerated moderated) {
      return (fullReader && !owes) || reader.represents(moderated.agency());
    }
    if (event instanceof AuditEvent.AuditConcernUpdated update) {
      return ownConcerns.contains(update.concern());
    }
    return event instanceof AuditEvent.AuditConcernRaised
        ? ownConcerns.contains(entry.sequence())
        : fullReader || asked;
  }

  /** Whether their own forms are outstanding, so that they may not read what quotes others. */
  boolean owes() {
    return owes;
  }

  /** A full reader needs to know that a subject exists to follow the answers, but not who it is. */
  boolean knowsOf(AuditEvent event) {
    return event instanceof AuditEvent.AuditSubjectRecorded && reader.reads(event.review());
  }
}
