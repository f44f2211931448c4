package org.candour.application.common.store;

import java.time.Instant;
import java.util.Optional;
import org.candour.domain.criteria.CaseSubject;
import org.candour.proof.ByteString;

/** Creates {@link CaseRow} values for tests, with defaults for the other components. */
public final class CaseRowFixture {
  private CaseRowFixture() {}

  /** Creates a row for a case whose subject is not named. */
  public static CaseRow of(
      String id,
      String reference,
      Instant openedAt,
      String kind,
      String status,
      Optional<Instant> nextDueAt,
      Instant updatedAt,
      ByteString tag,
      String calendar) {
    return new CaseRow(
        id,
        reference,
        openedAt,
        kind,
        status,
        nextDueAt,
        updatedAt,
        tag,
        calendar,
        CaseSubject.unknown());
  }
}
