package org.candour.application.store.notes;

/** A user's personal task, with its case reference. */
public record OwnTaskItem(String reference, OwnNoteRow note) {}
