/** REST endpoints for a partnership's non-working days. */
@NullMarked
package org.candour.api.policy.calendar;

import org.jspecify.annotations.NullMarked;
