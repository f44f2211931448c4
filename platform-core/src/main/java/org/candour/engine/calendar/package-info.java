/** A partnership's local closure days, and the deadlines that they move. */
@NullMarked
package org.candour.engine.calendar;

import org.jspecify.annotations.NullMarked;
