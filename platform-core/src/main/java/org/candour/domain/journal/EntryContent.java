package org.candour.domain.journal;

import org.candour.domain.storage.Stored;

/** The part of an entry that is hashed. */
@Stored
public record EntryContent(EntryMetadata metadata, JournalEvent what, Verdict verdict) {}
