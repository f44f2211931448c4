/**
 * Reads and validates a partnership's own journal: who may hold each post or seat, and which are
 * vacant.
 */
@NullMarked
package org.candour.engine.people;

import org.jspecify.annotations.NullMarked;
