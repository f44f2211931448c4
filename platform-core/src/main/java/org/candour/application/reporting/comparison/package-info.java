/** Compares the timeliness and outcomes of partnerships. */
@NullMarked
package org.candour.application.reporting.comparison;

import org.jspecify.annotations.NullMarked;
