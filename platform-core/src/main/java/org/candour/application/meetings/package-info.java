/** Meetings of bodies and recurring duties, with their views. */
@NullMarked
package org.candour.application.meetings;

import org.jspecify.annotations.NullMarked;
