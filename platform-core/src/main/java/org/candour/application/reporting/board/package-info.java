/** The partnership overview, its board paper and the review log. */
@NullMarked
package org.candour.application.reporting.board;

import org.jspecify.annotations.NullMarked;
