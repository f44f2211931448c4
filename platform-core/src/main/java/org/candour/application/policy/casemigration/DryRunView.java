package org.candour.application.policy.casemigration;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.policy.casemigration.DryRunRepository.TrialRow;
import org.candour.engine.dryrun.CaseDifference;
import org.candour.proof.ByteString;

/**
 * The findings of a dry run against open cases, as shown to a user. Cases that the viewer cannot
 * access appear only in the counts.
 *
 * @param textHash the SHA-256 of the policy text under test
 * @param cases the total number of cases
 * @param done the number of cases processed
 * @param there the number that already use the version or are concluded
 * @param same the number that are unaffected
 * @param others the number of affected or blocked cases that the viewer cannot access
 * @param changes the differences, those that make something overdue first
 */
public record DryRunView(
    String tried,
    TrialRow.State state,
    ByteString textHash,
    String by,
    Instant startedAt,
    int cases,
    int done,
    int there,
    int same,
    int others,
    List<ChangeView> changes,
    List<StayView> staying) {
  public DryRunView {
    changes = List.copyOf(changes);
    staying = List.copyOf(staying);
  }

  /**
   * One difference and the cases it affects.
   *
   * @param responsibleParty the new owner, if that is what changes
   * @param by how far the deadline moves, in the unit of its limit; empty if it does not
   * @param unnamed the inaccessible cases grouped by dates, shown only to approvers
   */
  public record ChangeView(
      CaseDifference.Kind kind,
      String review,
      String step,
      String rule,
      String responsibleParty,
      String by,
      boolean overdue,
      List<TriedCase> cases,
      List<Unnamed> unnamed) {
    public ChangeView {
      cases = List.copyOf(cases);
      unnamed = List.copyOf(unnamed);
    }

    /** Returns the number of affected cases that the viewer may know about. */
    public int count() {
      return cases.size() + unnamed.stream().mapToInt(Unnamed::cases).sum();
    }

    /** Describes the difference, without a full stop. */
    public String describe() {
      String quotedStep = "“" + step + "” ";
      return switch (kind) {
        case SOONER -> quotedStep + "is due " + moved("earlier");
        case LATER -> quotedStep + "is due " + moved("later");
        case DATED -> quotedStep + "now has a due date";
        case UNDATED -> quotedStep + "no longer has a due date";
        case OWED_BY_OTHERS -> quotedStep + "is now assigned to " + responsibleParty;
        case COMES -> quotedStep + "is now required";
        case GOES -> quotedStep + "is no longer required";
        case AGAIN -> quotedStep + "was completed but must be done again";
        case DONE_AND_GONE ->
            quotedStep + "was completed but is no longer required. It stays in the history";
        case FORM -> quotedStep + "has different questions or outcomes";
        case PROCEDURE -> quotedStep + "changes in when or how it is done";
        case TIME_LIMIT -> quotedStep + "has a different time limit, which has not started yet";
        case PANEL -> quotedStep + "goes to a panel whose members, chair or voting have changed";
        case QUORUM -> quotedStep + "has a different quorum: " + by;
        case NO_QUORUM ->
            quotedStep
                + "would have too few panel members for a decision while the case stays on its version, because this version removes "
                + by
                + ". Once this version is in force, appoint the new members and move the case. If its meeting has already started, book a later one first";
      };
    }

    private String moved(String way) {
      return by.isEmpty() ? way + " on the same day" : by + " " + way;
    }
  }

  /** An affected case, with its deadline before and after. */
  public record TriedCase(String reference, Optional<LocalDate> from, Optional<LocalDate> to) {}

  /** A number of cases that the viewer cannot access, with their deadline before and after. */
  public record Unnamed(int cases, Optional<LocalDate> from, Optional<LocalDate> to) {}

  /**
   * The reason some cases cannot be migrated now, with its remedy.
   *
   * @param unnamed the number of inaccessible cases, shown only to approvers
   */
  public record StayView(String message, String remedy, List<String> references, int unnamed) {
    public StayView {
      references = List.copyOf(references);
    }
  }

  /** Returns the references of the listed cases that can be migrated. */
  public List<String> named() {
    return changes.stream()
        .flatMap(change -> change.cases().stream())
        .map(TriedCase::reference)
        .filter(
            reference -> staying.stream().noneMatch(stay -> stay.references().contains(reference)))
        .distinct()
        .sorted()
        .toList();
  }
}
