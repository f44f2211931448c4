/** Meetings of bodies and recurring duties, with their views. */
@NullMarked
package org.candour.casework.meetings;

import org.jspecify.annotations.NullMarked;
