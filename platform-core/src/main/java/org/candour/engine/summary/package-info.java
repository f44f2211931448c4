/** What charts and reports count of a review: dates and codes, without any personal text. */
@NullMarked
package org.candour.engine.summary;

import org.jspecify.annotations.NullMarked;
