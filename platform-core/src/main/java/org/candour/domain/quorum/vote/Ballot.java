package org.candour.domain.quorum.vote;

/** A voter's choice. */
public enum Ballot {
  AYE,
  NO,
  ABSTAIN
}
