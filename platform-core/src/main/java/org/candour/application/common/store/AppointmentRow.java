package org.candour.application.common.store;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import org.candour.domain.tenancy.PersonId;

/**
 * A person's appointment in a partnership, between two dates (inclusive). A projection of the
 * partnership's journal, written in the same transaction.
 *
 * @param kind the kind of appointment: a post, a seat, a deputy or agency staff
 * @param body the body that a seat belongs to
 * @param holding the post or seat held
 * @param left the instant at which it ceased to apply, if it was ended with immediate effect
 * @param withdrawn whether it was entered by mistake and withdrawn, in which case it never applied
 */
public record AppointmentRow(
    String id,
    PersonId person,
    String agency,
    String kind,
    Optional<String> body,
    Optional<String> holding,
    LocalDate from,
    Optional<LocalDate> until,
    Optional<Instant> left,
    boolean withdrawn) {}
