package org.candour.journal;

/** The part of an entry that is hashed. */
public record EntryContent(Stamp stamp, Happening what, Verdict verdict) {}
