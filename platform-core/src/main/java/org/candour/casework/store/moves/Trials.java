package org.candour.casework.store.moves;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.proof.Octets;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;

/** Stores dry runs of a policy on open cases: the latest one for each policy text. */
public interface Trials {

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
      Octets textHash,
      Octets policy,
      Octets found) {

    public enum State {
      RUNNING,
      DONE,
      STOPPED
    }

    /** Returns a copy with {@code more} further cases processed. */
    public TrialRow further(State now, int more, String last, Octets all) {
      return new TrialRow(
          tried,
          person,
          startedAt,
          now,
          Math.max(cases, done + more),
          done + more,
          last,
          textHash,
          now == State.RUNNING ? policy : Octets.utf8(""),
          all);
    }
  }

  /** Starts a dry run, replacing any earlier one with the same key. */
  void begin(PartnershipId p, TrialRow trial);

  Optional<TrialRow> find(PartnershipId p, String tried);

  /** Returns the dry runs in progress, oldest first. */
  List<TrialRow> running(PartnershipId p);

  /** Saves progress. Returns false if the run has been stopped or restarted meanwhile. */
  boolean goOn(PartnershipId p, TrialRow now);

  /** Stops a dry run. Returns false if none is in progress. */
  boolean stop(PartnershipId p, String tried);
}
