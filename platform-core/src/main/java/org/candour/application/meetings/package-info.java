/**
 * Meetings of bodies and recurring duties, with their views.
 *
 * <p>Due dates are recalculated with each entry and after midnight, because a new day can make
 * something due. Only a body whose rule depends on live reviews or on events in cases pays for
 * reading every open case.
 */
@NullMarked
package org.candour.application.meetings;

import org.jspecify.annotations.NullMarked;
