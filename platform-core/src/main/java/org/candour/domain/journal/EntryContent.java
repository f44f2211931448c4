package org.candour.domain.journal;

import org.candour.domain.storage.Stored;

/** The part of an entry that is hashed. The component names are the stored JSON keys. */
@Stored
public record EntryContent(EntryMetadata stamp, JournalEvent what, Verdict verdict) {}
