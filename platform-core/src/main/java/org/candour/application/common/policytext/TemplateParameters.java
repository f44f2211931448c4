package org.candour.application.common.policytext;

import java.time.LocalDate;
import org.candour.domain.tenancy.PartnershipId;

/**
 * The partnership-specific values that turn a template into a first version.
 *
 * @param region the region whose bank holidays are non-working days
 * @param from the effective date
 */
public record TemplateParameters(
    PartnershipId partnership, String name, String region, LocalDate from) {}
