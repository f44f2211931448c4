package org.candour.application.common.store.policy;

/**
 * A draft of a policy.
 *
 * @param basedOn the published version that its changes are compared with
 * @param revision its latest revision
 */
public record DraftRow(String id, String title, int basedOn, State state, int revision) {

  /** The lifecycle state of a draft. */
  public enum State {
    /** Being edited. Only one draft is open at a time. */
    OPEN,
    /** Set aside, to be resumed later. */
    ASIDE,
    /** Submitted for approval, and frozen until the decision. */
    SENT,
    /** Published as a version. */
    PUBLISHED
  }

  public DraftRow withState(State other) {
    return new DraftRow(id, title, basedOn, other, revision);
  }

  /** Returns a copy with the next revision number. */
  public DraftRow nextRevision() {
    return new DraftRow(id, title, basedOn, state, revision + 1);
  }

  /** Returns a copy based on another version. */
  public DraftRow rebasedOn(int version) {
    return new DraftRow(id, title, version, state, revision);
  }
}
