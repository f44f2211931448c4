/** The partnership overview and the review log. */
@NullMarked
package org.candour.web.reporting.board;

import org.jspecify.annotations.NullMarked;
