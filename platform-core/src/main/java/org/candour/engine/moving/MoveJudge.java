package org.candour.engine.moving;

import java.util.Set;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.ruling.Judgement;
import org.candour.framework.Framework;
import org.candour.journal.Basis;
import org.candour.journal.Happening.GoesByVersion;
import org.candour.rule.Reason;

/** Validates migrating a case to another framework version. */
public final class MoveJudge {
  private MoveJudge() {}

  /**
   * Validates the migration.
   *
   * @param today the version in force
   * @param runs whether the caller is in the business unit
   */
  public static void judge(
      GoesByVersion it,
      CaseFile caseFile,
      Assessment now,
      Framework today,
      boolean runs,
      Basis basis,
      Judgement judgement) {
    if (!runs) {
      judgement.against(
          Reason.authority("The business unit says by which version of the policy a case goes.")
              .toMend("Ask the business unit."));
    }
    if (basis == Basis.REPORT) {
      judgement.against(
          Reason.integrity(
              "basis", "A case goes by another version from now on, not from an earlier day."));
    }
    if (it.version() != today.version()) {
      judgement.against(notInForce(it.version(), caseFile, today));
      return;
    }
    Moving moving = new Moving(caseFile, now, today);
    judgement.against(moving.against());
    Set<String> open = moving.entry().reviews();
    if (!it.reviews().equals(open)) {
      judgement.against(
          Reason.integrity(
                  "reviews", "Every review that is open goes by that version, and no other.")
              .toMend("Look at the case again: a review has begun or ended meanwhile."));
    }
  }

  private static Reason notInForce(int version, CaseFile caseFile, Framework today) {
    return caseFile
        .frameworks()
        .version(version)
        .map(
            its ->
                Reason.integrity("version", "Version " + version + " is not in force today.")
                    .toMend(
                        its.inForceFrom().isAfter(today.inForceFrom())
                            ? "Wait until it is in force."
                            : "Choose version " + today.version() + ", which is in force."))
        .orElseGet(
            () ->
                Reason.integrity(
                        "version", "This partnership has published no version " + version + ".")
                    .toMend("Choose version " + today.version() + ", which is in force."));
  }
}
