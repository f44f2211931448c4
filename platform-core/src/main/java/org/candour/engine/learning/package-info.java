/** Findings, bulletins, learning events and courses, as read from a journal. */
@NullMarked
package org.candour.engine.learning;

import org.jspecify.annotations.NullMarked;
