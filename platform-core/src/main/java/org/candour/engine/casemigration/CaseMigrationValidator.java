package org.candour.engine.casemigration;

import java.util.Set;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.CaseMigrationEvent.GoesByVersion;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.validation.ValidationResult;

/** Validates migrating a case to another framework version. */
public final class CaseMigrationValidator {
  private CaseMigrationValidator() {}

  /**
   * Validates the migration.
   *
   * @param today the version in force
   * @param isBusinessUnit whether the caller is in the business unit
   */
  public static void validate(
      GoesByVersion version,
      CaseFile caseFile,
      Assessment now,
      Framework today,
      boolean isBusinessUnit,
      EntryBasis basis,
      ValidationResult judgement) {
    if (!isBusinessUnit) {
      judgement.addViolation(
          Reason.authority("The business unit says by which version of the policy a case goes.")
              .withRemedy("Ask the business unit."));
    }
    if (basis == EntryBasis.REPORT) {
      judgement.addViolation(
          Reason.integrity(
              "basis", "A case goes by another version from now on, not from an earlier day."));
    }
    if (version.version() != today.version()) {
      judgement.addViolation(notInForce(version.version(), caseFile, today));
      return;
    }
    CaseMigration migration = new CaseMigration(caseFile, now, today);
    judgement.addViolation(migration.blockingReasons());
    Set<String> open = migration.entry().reviews();
    if (!version.reviews().equals(open)) {
      judgement.addViolation(
          Reason.integrity(
                  "reviews", "Every review that is open goes by that version, and no other.")
              .withRemedy("Look at the case again: a review has begun or ended meanwhile."));
    }
  }

  private static Reason notInForce(int version, CaseFile caseFile, Framework today) {
    return caseFile
        .frameworks()
        .version(version)
        .map(
            framework ->
                Reason.integrity("version", "Version " + version + " is not in force today.")
                    .withRemedy(
                        framework.inForceFrom().isAfter(today.inForceFrom())
                            ? "Wait until it is in force."
                            : "Choose version " + today.version() + ", which is in force."))
        .orElseGet(
            () ->
                Reason.integrity(
                        "version", "This partnership has published no version " + version + ".")
                    .withRemedy("Choose version " + today.version() + ", which is in force."));
  }
}
