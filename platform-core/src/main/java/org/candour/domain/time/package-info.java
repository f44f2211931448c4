/**
 * Dates, calendars and time limits: how deadlines are defined, calculated and explained.
 *
 * <p>May depend on the JDK, JSpecify and the domain's rule types. It has no clock: the current time
 * is always an argument.
 */
@NullMarked
package org.candour.domain.time;

import org.jspecify.annotations.NullMarked;
