package org.candour.application.common.store.notes;

import org.candour.domain.criteria.CaseSubject;

/** A user's personal task, with its case's reference and subject. */
public record OwnTaskItem(String reference, CaseSubject about, OwnNoteRow note) {}
