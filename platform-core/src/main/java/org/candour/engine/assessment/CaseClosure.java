package org.candour.engine.assessment;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ReviewEvent.CaseVoided;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.EventTime;
import org.candour.engine.validation.KnownEntry;

/**
 * Marks a case as opened by mistake or passed to another area. None of its steps is owed.
 *
 * @param sequence the sequence number of the entry; withdrawing that entry reverses it
 * @param instead the reference of the correct case, if this one is a duplicate
 * @param passedOn the day on which another area agreed to lead it; empty for a mistake
 * @param takenOn whether its referral has joined another case, which counts as a mistake
 */
public record CaseClosure(
    long sequence,
    EventTime when,
    Optional<String> instead,
    Optional<LocalDate> passedOn,
    boolean takenOn) {

  /** Reads the marker from the journal. Empty if there is none or it was withdrawn. */
  public static Optional<CaseClosure> in(CaseJournalIndex index) {
    return Stream.of(
            index.journal().activeEntries(CaseVoided.class),
            index.journal().activeEntries(ReviewEvent.ReferralTakenOn.class),
            index.journal().activeEntries(ReviewEvent.CasePassedOn.class))
        .flatMap(Function.identity())
        .max(Comparator.comparingLong(KnownEntry::sequence))
        .map(CaseClosure::of);
  }

  private static CaseClosure of(KnownEntry known) {
    return new CaseClosure(
        known.sequence(),
        known.happened(),
        known.event() instanceof CaseVoided mistake ? mistake.instead() : Optional.empty(),
        known.event() instanceof ReviewEvent.CasePassedOn passed
            ? Optional.of(passed.agreed())
            : Optional.empty(),
        known.event() instanceof ReviewEvent.ReferralTakenOn);
  }

  public boolean isMistake() {
    return passedOn.isEmpty();
  }

  /** Returns the words that follow "it was". */
  public String cause() {
    if (takenOn) {
      return "taken on by the business unit";
    }
    return isMistake() ? "opened by mistake" : "passed to another area";
  }

  /** Builds the refusal for acting in the case. */
  public Reason reason() {
    return Reason.integrity(
            "what",
            "This case was closed on "
                + when.displayText()
                + ", because it was "
                + cause()
                + "."
                + instead.map(other -> " The correct case is " + other + ".").orElse(""))
        .withRemedy(
            instead
                .map(other -> "Record it in case " + other + ".")
                .or(
                    () ->
                        Optional.of("Ask the business unit where to record it.")
                            .filter(any -> takenOn))
                .orElse(
                    "If the case should not have been closed, ask the business unit to"
                        + " withdraw entry "
                        + sequence
                        + "."));
  }
}
