package org.candour.engine.retention;

import static org.candour.engine.retention.RetentionStanding.refusal;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.candour.criteria.Value;
import org.candour.engine.progress.Assessment;
import org.candour.engine.ruling.Authority;
import org.candour.engine.ruling.Judgement;
import org.candour.engine.ruling.KnownEntry;
import org.candour.engine.ruling.Proposal;
import org.candour.framework.Framework;
import org.candour.journal.Basis;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.Erasure;
import org.candour.journal.Happening.HoldLifted;
import org.candour.journal.Happening.HoldPlaced;
import org.candour.journal.Happening.OfRecord;
import org.candour.journal.Happening.RetentionEnded;
import org.candour.journal.Happening.ValuesErased;
import org.candour.pathway.Retention;
import org.candour.rule.Reason;
import org.candour.time.Civil;

/**
 * Validates holds, and the erasure of an expired record. Both are reserved for the business unit.
 */
public record RetentionJudge(Authority authority, Proposal proposal, Judgement judgement) {

  /**
   * Returns the refusal for acting in a case that has been erased at the end of its retention
   * period, otherwise empty.
   */
  public static Optional<Reason> erased(List<KnownEntry> journal) {
    for (KnownEntry known : journal) {
      if (known.what() instanceof RetentionEnded) {
        return Optional.of(erased(known.entry()));
      }
    }
    return Optional.empty();
  }

  /** Builds that refusal from the erasure entry. */
  public static Reason erased(Entry ended) {
    String day = Civil.words(ended.stamp().happened().day());
    return Reason.integrity("what", "This case was past its time, and was erased on " + day + ".")
        .toMend("If there is more to review, refer a new case.");
  }

  /** Validates the event for a case. */
  public void judge(OfRecord what, List<Entry> journal, Assessment now) {
    if (mayAct()) {
      judge(what, RetentionStanding.of(journal, now, retention()));
    }
  }

  /** Validates the event for a meeting in a body's journal. */
  public void judge(OfRecord what, List<Entry> journal) {
    String meeting = what.meeting().orElse("");
    List<Entry> entries = MeetingRecords.in(journal).get(meeting);
    if (entries == null) {
      judgement.against(Reason.integrity("meeting", "This body has no such meeting."));
    } else if (mayAct()) {
      judge(what, RetentionStanding.of(meeting, entries, retention()));
    }
  }

  /** Validates the event for a person in a partnership's journal. */
  public void judge(OfRecord what, Function<Retention, Optional<RetentionStanding>> ofPerson) {
    if (mayAct()) {
      ofPerson
          .apply(retention())
          .ifPresentOrElse(
              standing -> judge(what, standing),
              () ->
                  judgement.against(
                      Reason.integrity("person", "This partnership knows nobody by that id.")));
    }
  }

  private Retention retention() {
    return authority.framework().map(Framework::retention).orElse(Retention.notSet());
  }

  private boolean mayAct() {
    boolean runs = authority.runs(proposal.by().person());
    if (!runs) {
      judgement.against(
          Reason.authority("The business unit puts records on hold, and erases them.")
              .toMend("Ask the business unit."));
    } else if (proposal.basis() == Basis.REPORT) {
      judgement.against(Reason.integrity("basis", "This is done here and now, not reported."));
    }
    return runs;
  }

  private void judge(OfRecord what, RetentionStanding standing) {
    if (what instanceof HoldPlaced it) {
      says(it, "Say why the record is put on hold.");
      judgement.against(standing.hold().map(one -> refusal("It is on hold already.")));
    } else if (what instanceof HoldLifted it) {
      says(it, "Say why the hold is lifted.");
      if (standing.hold().isEmpty()) {
        judgement.against(refusal("It is not on hold."));
      }
    } else {
      judgement.against(standing.hold().map(RetentionJudge::held));
      judgement.against(standing.tooEarly(authority.day()));
      standing
          .until()
          .ifPresent(
              day ->
                  judgement.note(
                      standing.keptFor().map(Retention.KeptFor::rule),
                      "It was kept until " + Civil.words(day) + ": " + standing.counted() + "."));
    }
  }

  private void says(Happening what, String asked) {
    if (!(what.answers().get(OfRecord.REASON) instanceof Value.Text why) || why.text().isBlank()) {
      judgement.against(Reason.input(OfRecord.REASON, asked));
    }
  }

  /** Returns the refusal if a case is on hold. A hold protects its individual answers too. */
  public static Optional<Reason> heldInCase(List<Entry> journal) {
    return RetentionStanding.hold(journal).map(RetentionJudge::held);
  }

  /** Returns a refusal for each meeting on hold that these values belong to. */
  public static List<Reason> heldInBody(ValuesErased what, List<Entry> journal) {
    return heldAmong(what, MeetingRecords.in(journal).values());
  }

  /**
   * Returns a refusal for each record on hold that these values belong to. Each record is given as
   * its entries.
   */
  public static List<Reason> heldAmong(ValuesErased what, Collection<List<Entry>> records) {
    Set<Long> places = what.erased().stream().map(Erasure::place).collect(Collectors.toSet());
    return records.stream()
        .filter(entries -> entries.stream().anyMatch(entry -> places.contains(entry.place())))
        .flatMap(entries -> RetentionStanding.hold(entries).stream())
        .map(RetentionJudge::held)
        .toList();
  }

  private static Reason held(Entry hold) {
    String what =
        switch (hold.subject().kind()) {
          case CASE -> "The case";
          case PARTNERSHIP -> "What is known of this person";
          default -> "The meeting";
        };
    return refusal(
            what
                + " has been on hold since "
                + Civil.words(hold.stamp().happened().day())
                + ", so nothing of it can be erased.")
        .toMend("Lift the hold first, if it is no longer needed.");
  }
}
