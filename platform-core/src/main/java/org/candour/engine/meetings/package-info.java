/**
 * Reads and validates a body's journal: meetings, attendance and recurring duties.
 *
 * <p>A body has one journal, which is not split by year. Every act on a meeting reads all of it,
 * but twelve meetings a year produce only a few hundred entries. A recurring duty that belongs to
 * no body has its own journal.
 */
@NullMarked
package org.candour.engine.meetings;

import org.jspecify.annotations.NullMarked;
