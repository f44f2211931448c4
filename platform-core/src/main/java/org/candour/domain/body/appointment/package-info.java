/** Appointments: who holds which post or seat, for which agency and over which dates. */
@NullMarked
package org.candour.domain.body.appointment;

import org.jspecify.annotations.NullMarked;
