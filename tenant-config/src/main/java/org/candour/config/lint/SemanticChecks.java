package org.candour.config.lint;

import java.util.List;
import org.candour.config.error.ErrorCollector;
import org.candour.config.tree.PolicyPath;
import org.candour.config.yaml.YamlTree;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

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
          new EndorsementCheck(),
          new ReopenAndCloseCheck(),
          new OutcomeCheck(),
          new StepGuardCheck(),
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
          new AgendaCheck(),
          new UnenforcedRuleCheck());

  private SemanticChecks() {}

  /** Adds the framework's problems, located in the document that it was parsed from. */
  public static void run(Framework framework, YamlTree tree, ErrorCollector errors) {
    Violations found = new Violations(tree, errors, PolicyPath.ROOT);
    ALL.forEach(check -> check.check(framework, found));
  }

  interface Check {
    void check(Framework framework, Violations found);
  }

  /** A check of each review step and case duty, which reports within that step's section. */
  interface StepCheck extends Check {
    void check(Framework framework, ReviewType review, Step step, Violations found);

    @Override
    default void check(Framework framework, Violations found) {
      for (ReviewType review : framework.pathways()) {
        review.steps().forEach(step -> check(framework, review, step, found.in(review, step)));
      }
    }
  }
}
