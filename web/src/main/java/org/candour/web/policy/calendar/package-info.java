/**
 * Pages for a partnership's non-working days: closing days, previewing the effect on deadlines, and
 * reopening them.
 */
@NullMarked
package org.candour.web.policy.calendar;

import org.jspecify.annotations.NullMarked;
