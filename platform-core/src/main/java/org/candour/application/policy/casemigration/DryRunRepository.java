package org.candour.application.policy.casemigration;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.proof.ByteString;

/** Stores dry runs of a policy on open cases: the latest one for each policy text. */
public interface DryRunRepository {

  /**
   * A dry run and its progress.
   *
   * @param tried identifies what is being tested, unique within the partnership
   * @param cases the number of cases to run it on
   * @param lastCase the id of the last case processed; empty before the first
   * @param textHash the SHA-256 hash of the policy text
   * @param policy the policy text while the run is in progress; empty afterwards
   * @param found the findings so far, serialised by the caller
   */
  record TrialRow(
      String tried,
      PersonId person,
      Instant startedAt,
      State state,
      int cases,
      int done,
      String lastCase,
      ByteString textHash,
      ByteString policy,
      ByteString found) {

    public enum State {
      RUNNING,
      DONE,
      STOPPED
    }

    /** Returns a copy with {@code more} further cases processed. */
    public TrialRow advance(State newState, int more, String last, ByteString findings) {
      return new TrialRow(
          tried,
          person,
          startedAt,
          newState,
          Math.max(cases, done + more),
          done + more,
          last,
          textHash,
          newState == State.RUNNING ? policy : ByteString.utf8(""),
          findings);
    }
  }

  /** Starts a dry run, replacing any earlier one with the same key. */
  void begin(PartnershipId partnership, TrialRow trial);

  Optional<TrialRow> find(PartnershipId partnership, String tried);

  /** Returns the dry runs in progress, oldest first. */
  List<TrialRow> running(PartnershipId partnership);

  /** Saves progress. Returns false if the run has been stopped or restarted meanwhile. */
  boolean saveProgress(PartnershipId partnership, TrialRow trial);

  /** Stops a dry run. Returns false if none is in progress. */
  boolean stop(PartnershipId partnership, String tried);
}
