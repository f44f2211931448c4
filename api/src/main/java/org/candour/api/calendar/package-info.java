/** REST endpoints for a partnership's non-working days. */
@NullMarked
package org.candour.api.calendar;

import org.jspecify.annotations.NullMarked;
