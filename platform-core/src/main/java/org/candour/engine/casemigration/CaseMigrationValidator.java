package org.candour.engine.casemigration;

import java.util.Set;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.CaseMigrationEvent.CaseMigrated;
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
      CaseMigrated version,
      CaseFile caseFile,
      Assessment assessment,
      Framework today,
      boolean isBusinessUnit,
      EntryBasis basis,
      ValidationResult result) {
    if (!isBusinessUnit) {
      result.addViolation(
          Reason.authority("Only the business unit can move a case to another policy version.")
              .withRemedy("Ask the business unit."));
    }
    if (basis == EntryBasis.REPORT) {
      result.addViolation(
          Reason.integrity("basis", "A move to another policy version cannot be backdated."));
    }
    if (version.version() != today.version()) {
      result.addViolation(notInForce(version.version(), caseFile, today));
      return;
    }
    CaseMigration migration = new CaseMigration(caseFile, assessment, today);
    result.addViolation(migration.blockingReasons());
    Set<String> open = migration.entry().reviews();
    if (!version.reviews().equals(open)) {
      result.addViolation(
          Reason.integrity(
                  "reviews", "All open reviews in the case must move to the new version together.")
              .withRemedy(
                  "A review has started or ended since you opened this page. Reload it and"
                      + " try again."));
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
                            ? "Try again when it is in force."
                            : "Select version " + today.version() + ", which is in force."))
        .orElseGet(
            () ->
                Reason.integrity(
                        "version", "This partnership has not published version " + version + ".")
                    .withRemedy("Select version " + today.version() + ", which is in force."));
  }
}
