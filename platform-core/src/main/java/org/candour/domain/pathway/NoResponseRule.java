package org.candour.domain.pathway;

/** What happens when an endorser has not responded by the deadline. */
public enum NoResponseRule {
  /** The review keeps waiting for the response. */
  WAITS,
  /** The endorser is deemed to agree and the review continues. */
  AGREES,
  /** The endorser is deemed to refuse and the decision is returned. */
  REFUSES,
  /** The framework is silent, so the review keeps waiting. */
  NOT_SET
}
