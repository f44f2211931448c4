package org.candour.application.common.store.notes;

/** A user's personal task, with its case reference. */
public record OwnTaskItem(String reference, OwnNoteRow note) {}
