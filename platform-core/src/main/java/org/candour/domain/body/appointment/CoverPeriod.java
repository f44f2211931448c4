package org.candour.domain.body.appointment;

import java.time.LocalDate;
import org.candour.domain.tenancy.PersonId;

/**
 * An {@link AwayPeriod} in which someone covers. Cover grants no permissions beyond the covering
 * person's own.
 *
 * @param until the last day
 */
public record CoverPeriod(PersonId by, LocalDate from, LocalDate until) {}
