package org.candour.quorum.vote;

import org.candour.tenancy.PersonId;

/** A vote that counts. */
public record CountedVote(PersonId person, String shownAs, String seat, Ballot ballot) {}
