/** Findings and their themes, bulletins, learning events, courses and surveys. */
@NullMarked
package org.candour.application.learning;

import org.jspecify.annotations.NullMarked;
