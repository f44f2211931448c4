package org.candour.persistence.sql;

import org.candour.application.common.store.CaseProjection;
import org.candour.application.common.store.CaseRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.SqlTimestamps;

/** Writes the row of a case, and those of its projections that have changed. */
record CaseProjectionWriter(Sql sql) {
  /**
   * The value of {@code derived} while the listing and the digests are current. Raise it to have
   * every case projected again.
   */
  static final String WRITTEN_WHOLE = "x'0000000000000007'";

  // The bits of "rewritten". The first is always set, because the driver reports no key for zero.
  private static final int CASE_ROW = 1;
  private static final int ACCESS = 2;
  private static final int DUE = 4;
  private static final int REVIEWS = 8;
  private static final int TASKS = 16;

  /**
   * Updates the case row, and reports which digests it replaced. {@code last_insert_id} returns
   * them with the response, so that they are compared under the row's lock without a query.
   */
  private static final String UPDATE =
      "update review_case set rewritten = last_insert_id("
          + CASE_ROW
          + ifChanged("access_digest", ACCESS)
          + ifChanged("due_digest", DUE)
          + ifChanged("reviews_digest", REVIEWS)
          + ifChanged("tasks_digest", TASKS)
          + "), access_digest = ?, due_digest = ?, reviews_digest = ?, tasks_digest = ?, derived = "
          + WRITTEN_WHOLE
          + ", kind = ?, status = ?, next_due_at = ?, updated_at = ?, tag = ?, tasks_tag = tag,"
          + " reckoned_by = ?, about = ?, changed = null,"
          + " listing = ?, projected_until = ?, lead_officer = ? where partnership = ? and id = ?";

  private static String ifChanged(String digest, int bit) {
    return " + if(derived = " + WRITTEN_WHOLE + " and " + digest + " = ?, 0, " + bit + ")";
  }

  void insertWork(PartnershipId partnership, String caseId, CaseProjection projection) {
    new SqlDueDateRepository(sql).add(partnership, caseId, projection.due());
    new SqlTaskRepository(sql).upsert(partnership, caseId, projection.progress().tasks());
  }

  void insert(PartnershipId partnership, CaseRow row, CaseProjection projection) {
    ProjectionDigests digests = ProjectionDigests.of(partnership, row.id(), projection);
    sql.update(
        "insert into review_case (partnership, id, reference, opened_at, kind, status, next_due_at,"
            + " updated_at, tag, reckoned_by, about, tasks_tag,"
            + " access_digest, due_digest, reviews_digest, tasks_digest, listing, projected_until, lead_officer, derived)"
            + " values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, tag, ?, ?, ?, ?, ?, ?, ?, "
            + WRITTEN_WHOLE
            + ")",
        partnership,
        row.id(),
        row.reference(),
        SqlTimestamps.forStorage(row.openedAt()),
        row.kind(),
        row.status(),
        row.nextDueAt().map(SqlTimestamps::forStorage),
        SqlTimestamps.forStorage(row.updatedAt()),
        row.tag(),
        row.calendar(),
        row.about().serialise(),
        digests.access(),
        digests.due(),
        digests.reviews(),
        digests.tasks(),
        ProjectionJson.write(projection.listing()),
        projection.listing().expires().map(SqlTimestamps::forComparison),
        projection.lead().map(PersonId::value));
    new SqlCasePartyRepository(sql).add(partnership, row.id(), projection.access());
    new SqlProgressRepository(sql).upsert(partnership, row, projection.progress().reviews());
  }

  void update(PartnershipId partnership, CaseRow row, CaseProjection projection) {
    ProjectionDigests digests = ProjectionDigests.of(partnership, row.id(), projection);
    long changed =
        sql.lastInsertId(
            UPDATE,
            digests.access(),
            digests.due(),
            digests.reviews(),
            digests.tasks(),
            digests.access(),
            digests.due(),
            digests.reviews(),
            digests.tasks(),
            row.kind(),
            row.status(),
            row.nextDueAt().map(SqlTimestamps::forStorage),
            SqlTimestamps.forStorage(row.updatedAt()),
            row.tag(),
            row.calendar(),
            row.about().serialise(),
            ProjectionJson.write(projection.listing()),
            projection.listing().expires().map(SqlTimestamps::forComparison),
            projection.lead().map(PersonId::value),
            partnership,
            row.id());
    if ((changed & ACCESS) != 0) {
      new SqlCasePartyRepository(sql).derive(partnership, row.id(), projection.access());
    }
    if ((changed & DUE) != 0) {
      new SqlDueDateRepository(sql).replace(partnership, row.id(), projection.due());
    }
    SqlProgressRepository reviews = new SqlProgressRepository(sql);
    if ((changed & REVIEWS) != 0) {
      reviews.replaceReviews(partnership, row, projection.progress().reviews());
    } else {
      reviews.upsert(partnership, row, projection.progress().reviews());
    }
    // Stored tasks may not match their digest, because release 1.0.0 changed them without it when
    // a person left. Naming a successor changes access, so that also derives the tasks again.
    if ((changed & (TASKS | ACCESS)) != 0) {
      new SqlTaskRepository(sql).derive(partnership, row.id(), projection.progress().tasks());
    }
  }
}
