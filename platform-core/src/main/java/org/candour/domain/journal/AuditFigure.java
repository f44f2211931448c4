package org.candour.domain.journal;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.domain.storage.Stored;

/**
 * A figure on the comparison of partnerships, whose cases a joint audit samples.
 *
 * @param concept the type of review that was compared, in the vocabulary that partnerships share
 * @param outcome what the decisions count as, which is empty text for those that are unclassified.
 *     Without one, the figure is of the referrals that were late
 */
@Stored
public record AuditFigure(String concept, Optional<String> outcome, LocalDate from, LocalDate to) {}
