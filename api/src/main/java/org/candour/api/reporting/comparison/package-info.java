/** Comparisons of partnerships, and review statistics. */
@NullMarked
package org.candour.api.reporting.comparison;

import org.jspecify.annotations.NullMarked;
