package org.candour.engine.people;

import java.util.Optional;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.criteria.Facts;
import org.candour.domain.framework.Framework;

/**
 * A proposed appointment, with all the input needed to validate it.
 *
 * @param framework the version in force on its first day
 * @param appointments the existing appointments, without the proposed one
 * @param declared the declarations about the person, keyed by the framework's question ids
 * @param why the reason given for overriding a rule that requires one
 */
public record Nomination(
    Framework framework,
    Appointments appointments,
    Appointment proposed,
    Facts declared,
    Optional<String> why) {}
