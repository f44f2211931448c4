package org.candour.quorum.vote;

/** A voter's choice. */
public enum Ballot {
  AYE,
  NO,
  ABSTAIN
}
