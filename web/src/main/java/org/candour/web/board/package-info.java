/** The partnership overview and the review log. */
@NullMarked
package org.candour.web.board;

import org.jspecify.annotations.NullMarked;
