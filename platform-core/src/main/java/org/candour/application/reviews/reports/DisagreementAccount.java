package org.candour.application.reviews.reports;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.Disagreement;

/**
 * Describes one stage of a disagreement, for the settlement form and the report.
 *
 * @param summary when it was recorded, and which group met
 * @param proposed the label of the outcome that was proposed
 * @param dissenters the names of those who voted against
 * @param reasons their reasons; empty if none were given
 */
public record DisagreementAccount(
    Disagreement disagreement,
    LocalDate day,
    String summary,
    Optional<String> proposed,
    List<String> dissenters,
    String reasons) {}
