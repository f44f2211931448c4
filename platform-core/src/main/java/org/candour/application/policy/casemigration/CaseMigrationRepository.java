package org.candour.application.policy.casemigration;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/** Stores case migrations to another policy version, with the result for each case. */
public interface CaseMigrationRepository {

  /** A migration of cases to a version, started by a user. */
  record MigrationRow(String id, int framework, PersonId person, Instant startedAt) {}

  /**
   * One case in a migration.
   *
   * @param why the reason it stays on its version; empty if it does not
   */
  record MigrationCaseRow(String caseId, String reference, State state, String why) {}

  /** The result for a case. */
  enum State {
    WAITING,
    MOVED,
    /** The case stays on its version, for a stated reason. */
    REFUSED,
    /** A user stopped the migration before it reached the case. */
    STOPPED
  }

  void begin(PartnershipId partnership, MigrationRow move, List<String> caseIds);

  /** Returns the latest migration to this version. */
  Optional<MigrationRow> newest(PartnershipId partnership, int framework);

  /** Returns the oldest migration with pending cases. */
  Optional<MigrationRow> oldestPending(PartnershipId partnership);

  /** Returns the first {@code maximum} cases of a migration that are in this state, in id order. */
  List<MigrationCaseRow> cases(PartnershipId partnership, String move, State state, int maximum);

  /** Returns the ids of the cases that any migration has moved to this version. */
  Set<String> moved(PartnershipId partnership, int framework);

  /** Counts a migration's cases by state. */
  Map<State, Long> count(PartnershipId partnership, String move);

  /**
   * Records the result for a pending case. Returns false if it is no longer pending, so that no
   * case is processed twice.
   */
  boolean recordResult(
      PartnershipId partnership, String move, String caseId, State state, String why);

  /** Stops a migration, leaving pending cases on their version, and returns their number. */
  int stop(PartnershipId partnership, String move);
}
