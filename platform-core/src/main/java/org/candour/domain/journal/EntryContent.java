package org.candour.domain.journal;

/** The part of an entry that is hashed. */
public record EntryContent(EntryMetadata stamp, JournalEvent what, Verdict verdict) {}
