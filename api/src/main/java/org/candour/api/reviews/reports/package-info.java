/** REST endpoints for a review's report and the partnership's letterhead. */
@NullMarked
package org.candour.api.reviews.reports;

import org.jspecify.annotations.NullMarked;
