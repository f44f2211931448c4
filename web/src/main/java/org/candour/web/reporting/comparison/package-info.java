/** Comparisons of partnerships, and their downloads. */
@NullMarked
package org.candour.web.reporting.comparison;

import org.jspecify.annotations.NullMarked;
