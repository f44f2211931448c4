/** Counts reviews and actions for one reader, for the overview and for reports. */
@NullMarked
package org.candour.application.reporting.figures;

import org.jspecify.annotations.NullMarked;
