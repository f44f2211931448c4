/** The partnership overview and the review log. */
@NullMarked
package org.candour.api.reporting.board;

import org.jspecify.annotations.NullMarked;
