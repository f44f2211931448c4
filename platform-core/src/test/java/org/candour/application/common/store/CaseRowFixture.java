package org.candour.application.common.store;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.CaseSubject;
import org.candour.engine.access.AccessSnapshot;
import org.candour.proof.ByteString;

/** Creates {@link CaseRow} values for tests, with defaults for the other components. */
public final class CaseRowFixture {
  /** The listing of a case that has no parties. */
  public static final CaseListing LISTING =
      new CaseListing(
          new AccessSnapshot(
              new AccessSnapshot.Codes(Set.of(), Map.of()),
              Map.of(),
              Set.of(),
              Set.of(),
              new AccessSnapshot.Declarations(Map.of(), Set.of(), true),
              new AccessSnapshot.Plan(Map.of(), Set.of()),
              false),
          List.of(),
          List.of(),
          Map.of(),
          Map.of(),
          List.of(),
          Optional.of(Instant.parse("2999-01-01T00:00:00Z")));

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
