package org.candour.application.records.retention;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.records.erasure.ErasureImpact;
import org.candour.domain.pathway.RetentionRules;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;
import org.candour.engine.retention.RetentionStatus;

/**
 * The retention status of one record.
 *
 * @param hold the active hold, if any
 * @param answers the number of personal answers that erasure would remove, including those in
 *     minutes
 * @param files the number of files that erasure would remove
 * @param impact what else it deletes; empty until the caller has made their declarations
 * @param against every reason why the record cannot be erased today
 */
public record RetentionView(
    Row row,
    Optional<Hold> hold,
    int answers,
    int files,
    Optional<ErasureImpact> impact,
    List<Reason> against) {

  public RetentionView {
    against = List.copyOf(against);
  }

  /**
   * A record in a list. Contains no personal data from a case.
   *
   * @param title the case reference, the meeting's body and date, or the person's name
   * @param until the last day of the retention period
   * @param counted how that date was calculated, or why there is none
   * @param held the date of the hold
   * @param erased the date of erasure
   */
  public record Row(
      RetainedRecordId of,
      String title,
      Optional<LocalDate> until,
      String counted,
      Optional<Rule> rule,
      Optional<LocalDate> held,
      Optional<LocalDate> erased) {

    static Row of(RetainedRecordId recordId, String title, RetentionStatus retentionStatus) {
      return new Row(
          recordId,
          title,
          retentionStatus.until(),
          recordId instanceof RetainedRecordId.Referral
              ? retentionStatus.explanationForReferral()
              : retentionStatus.explanation(),
          retentionStatus.keptFor().map(RetentionRules.RetentionPeriod::rule),
          retentionStatus.hold().map(entry -> entry.metadata().happened().day()),
          retentionStatus.erased());
    }
  }

  /** The user who placed a hold, and the reason. */
  public record Hold(String by, String reason) {}

  /**
   * The records that need the business unit's attention.
   *
   * @param set whether the policy sets any retention period
   * @param past expired records that are not on hold, earliest expiry first
   * @param more whether there are more expired records than are listed
   * @param held all records on hold, expired or not
   */
  public record Listed(boolean set, List<Row> past, boolean more, List<Row> held) {
    public Listed {
      past = List.copyOf(past);
      held = List.copyOf(held);
    }
  }
}
