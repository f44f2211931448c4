/** The pages of a review's report, and the partnership's letterhead. */
@NullMarked
package org.candour.web.reviews.reports;

import org.jspecify.annotations.NullMarked;
