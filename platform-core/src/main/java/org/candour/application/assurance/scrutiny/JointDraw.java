package org.candour.application.assurance.scrutiny;

import java.util.Map;
import java.util.Optional;
import org.candour.application.reporting.comparison.Comparison;

/**
 * What a scrutineer chose for a joint audit.
 *
 * @param id the id that {@link JointAuditChoice} offered
 * @param outcome as in {@link AuditFigure}: empty for the late referrals
 * @param types the type of audit by partnership's id. It may be empty text where there is only one
 * @param size the number of cases in each partnership
 */
public record JointDraw(
    String id,
    Comparison.Choice comparison,
    Optional<String> outcome,
    Map<String, String> types,
    int size,
    boolean blind) {}
