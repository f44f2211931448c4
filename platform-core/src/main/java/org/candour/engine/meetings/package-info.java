/** Reads and validates a body's journal: meetings, attendance and recurring duties. */
@NullMarked
package org.candour.engine.meetings;

import org.jspecify.annotations.NullMarked;
