package org.candour.engine.retention;

import static org.candour.engine.retention.RetentionStatus.refusal;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.ErasureEvent.Erasure;
import org.candour.domain.journal.ErasureEvent.ValuesErased;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.journal.RetentionEvent.HoldLifted;
import org.candour.domain.journal.RetentionEvent.HoldPlaced;
import org.candour.domain.journal.RetentionEvent.RetentionEnded;
import org.candour.domain.pathway.RetentionRules;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.KnownEntry;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates holds, and the erasure of an expired record. Both are reserved for the business unit.
 */
public record RetentionValidator(Authority authority, Proposal proposal, ValidationResult result) {

  /**
   * Returns the refusal for acting in a case that has been erased at the end of its retention
   * period, otherwise empty.
   */
  public static Optional<Reason> erased(List<KnownEntry> journal) {
    for (KnownEntry known : journal) {
      if (known.event() instanceof RetentionEnded) {
        return Optional.of(erased(known.entry()));
      }
    }
    return Optional.empty();
  }

  /** Builds that refusal from the erasure entry. */
  public static Reason erased(JournalEntry ended) {
    String day = LondonTime.format(ended.metadata().happened().day());
    return Reason.integrity(
            "what",
            "This case reached the end of its retention period and was erased on " + day + ".")
        .withRemedy("If there is more to review, make a new referral.");
  }

  /** Validates the event for a case. */
  public void validate(RetentionEvent event, List<JournalEntry> journal, Assessment assessment) {
    if (checkPermission()) {
      validate(event, RetentionStatus.of(journal, assessment, retention()));
    }
  }

  /** Validates the event for a meeting in a body's journal. */
  public void validate(RetentionEvent event, List<JournalEntry> journal) {
    String meeting = event.meeting().orElse("");
    List<JournalEntry> entries = MeetingRecords.in(journal).get(meeting);
    if (entries == null) {
      result.addViolation(Reason.integrity("meeting", "That meeting could not be found."));
    } else if (checkPermission()) {
      validate(event, RetentionStatus.of(meeting, entries, retention()));
    }
  }

  /** Validates the event for a person in a partnership's journal. */
  public void validate(
      RetentionEvent event, Function<RetentionRules, Optional<RetentionStatus>> ofPerson) {
    if (checkPermission()) {
      ofPerson
          .apply(retention())
          .ifPresentOrElse(
              status -> validate(event, status),
              () ->
                  result.addViolation(
                      Reason.integrity("person", "No person in this partnership has that ID.")));
    }
  }

  private RetentionRules retention() {
    return authority.framework().map(Framework::retention).orElse(RetentionRules.notSet());
  }

  private boolean checkPermission() {
    boolean inBusinessUnit = authority.isBusinessUnit(proposal.by().person());
    if (!inBusinessUnit) {
      result.addViolation(
          Reason.authority("Only the business unit can place legal holds and erase records.")
              .withRemedy("Ask the business unit."));
    } else if (proposal.basis() == EntryBasis.REPORT) {
      result.addViolation(Reason.integrity("basis", "This cannot be recorded as a past event."));
    }
    return inBusinessUnit;
  }

  private void validate(RetentionEvent event, RetentionStatus status) {
    if (event instanceof HoldPlaced holdPlaced) {
      requireReason(holdPlaced, "Enter a reason for the legal hold.");
      result.addViolation(
          status.hold().map(journalEntry -> refusal("This record is already under a legal hold.")));
    } else if (event instanceof HoldLifted holdLifted) {
      requireReason(holdLifted, "Enter a reason for lifting the legal hold.");
      if (status.hold().isEmpty()) {
        result.addViolation(refusal("This record is not under a legal hold."));
      }
    } else {
      result.addViolation(status.hold().map(HoldRefusals::of));
      result.addViolation(status.tooEarly(authority.day()));
      status
          .until()
          .ifPresent(
              day ->
                  result.note(
                      status.keptFor().map(RetentionRules.RetentionPeriod::rule),
                      "It was kept until "
                          + LondonTime.format(day)
                          + ": "
                          + status.explanation()
                          + "."));
    }
  }

  private void requireReason(JournalEvent event, String asked) {
    if (!(event.answers().get(RetentionEvent.REASON) instanceof Value.Text why)
        || why.text().isBlank()) {
      result.addViolation(Reason.input(RetentionEvent.REASON, asked));
    }
  }

  /** Returns a refusal for each meeting on hold that these values belong to. */
  public static List<Reason> heldInBody(ValuesErased event, List<JournalEntry> journal) {
    return heldAmong(event, MeetingRecords.in(journal).values());
  }

  /**
   * Returns a refusal for each record on hold that these values belong to. Each record is given as
   * its entries.
   */
  public static List<Reason> heldAmong(ValuesErased event, Collection<List<JournalEntry>> records) {
    Set<Long> sequences = event.erased().stream().map(Erasure::place).collect(Collectors.toSet());
    return records.stream()
        .filter(entries -> entries.stream().anyMatch(entry -> sequences.contains(entry.sequence())))
        .flatMap(entries -> RetentionStatus.hold(entries).stream())
        .map(HoldRefusals::of)
        .toList();
  }
}
