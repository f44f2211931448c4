/** A partnership's local closure days, and the deadlines that they move. */
@NullMarked
package org.candour.engine.closure;

import org.jspecify.annotations.NullMarked;
