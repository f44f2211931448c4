/** A partnership's people and their appointments, recorded in the partnership's own journal. */
@NullMarked
package org.candour.application.people;

import org.jspecify.annotations.NullMarked;
