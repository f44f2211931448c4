package org.candour.domain.quorum.vote;

import org.candour.domain.tenancy.PersonId;

/** A vote that counts. */
public record CountedVote(PersonId person, String shownAs, String seat, Ballot ballot) {}
