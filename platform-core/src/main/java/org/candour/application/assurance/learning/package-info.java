/** Findings and their themes, bulletins, learning events, courses and surveys. */
@NullMarked
package org.candour.application.assurance.learning;

import org.jspecify.annotations.NullMarked;
