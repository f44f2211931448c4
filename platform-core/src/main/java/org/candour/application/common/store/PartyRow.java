package org.candour.application.common.store;

import java.time.LocalDate;
import java.util.Optional;

/** A party to a case, identified by its code, with an optional end date (inclusive). */
public record PartyRow(String party, Optional<LocalDate> until) {}
