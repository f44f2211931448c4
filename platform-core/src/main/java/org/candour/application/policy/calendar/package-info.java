/**
 * Office closure days set by a partnership: previewing their effect on deadlines, recording them
 * and recalculating deadlines.
 */
@NullMarked
package org.candour.application.policy.calendar;

import org.jspecify.annotations.NullMarked;
