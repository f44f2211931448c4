package org.candour.config.lint;

import java.util.List;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.framework.Framework;

/**
 * Runs all semantic checks. The framework has already parsed successfully, so the checks can assume
 * that its references resolve.
 */
public final class SemanticChecks {
  private static final List<Check> ALL =
      List.of(
          new UnfillableOwnerCheck(),
          new ReminderRecipientCheck(),
          new UnreachableStepCheck(),
          new UnsatisfiableConditionCheck(),
          new EndorsementTargetCheck(),
          new RulesOutCheck(),
          new EndorsementSilenceCheck(),
          new ReopenAndCloseCheck(),
          new OutcomeCheck(),
          new BlindStepCheck(),
          new SeparationOfDutiesCheck(),
          new MeetingModeReasonCheck(),
          new OnlyWhoAnsweredCheck(),
          new RequestStepCheck(),
          new StepItemsCheck(),
          new ReplacementCheck(),
          new AppointingStepCheck(),
          new DeadlineAnchorCheck(),
          new InvalidRecurrenceCheck(),
          new UnreachableQuorumCheck(),
          new DeadlineConflictCheck(),
          new EscalationLevelsCheck(),
          new EscalationBlockCheck(),
          new DuplicateNameCheck(),
          new UnaskedFactCheck(),
          new ReferrerDecidesCheck(),
          new UnwinnableVoteCheck(),
          new UnknownBusinessCheck(),
          new UnfillableSeatCheck(),
          new UnknownStepCheck(),
          new PaperEntriesCheck(),
          new ReportCheck(),
          new MatterCheck(),
          new PeriodReportCheck(),
          new AuditCheck(),
          new PublicationCheck(),
          new ChronologyFieldCheck(),
          new MeaningCheck(),
          new DocumentCheck(),
          new AgendaMonthsCheck(),
          new AgendaListingCheck(),
          new UnenforcedRuleCheck());

  private SemanticChecks() {}

  public static Stream<Violation> all(Framework framework) {
    return ALL.stream().flatMap(check -> check.of(framework));
  }

  /**
   * A problem found by a check.
   *
   * @param paths candidate document paths, most specific first; the first that exists in the
   *     document is the location
   */
  public record Violation(List<String> paths, Kind kind, List<String> arguments) {
    public Violation {
      paths = List.copyOf(paths);
      arguments = List.copyOf(arguments);
    }

    static Violation at(String path, Kind kind, String... arguments) {
      return new Violation(List.of(path), kind, List.of(arguments));
    }

    /** Locates a problem at a section's key, or at the section if the key is not written. */
    static Violation atKey(String section, String key, Kind kind, String... arguments) {
      return new Violation(List.of(section + "." + key, section), kind, List.of(arguments));
    }

    /** Reports a key that cannot be used together with something else. */
    static Violation conflict(String section, String key, String with) {
      return atKey(section, key, Kind.NOT_TOGETHER, key, with);
    }

    /** Reports a reference to something that does not exist. */
    static Violation dangling(String path, String noun, String id) {
      return at(path, Kind.DANGLING, noun, id);
    }
  }

  interface Check {
    Stream<Violation> of(Framework framework);
  }
}
