/** REST endpoints for a review's reviewer and costs. */
@NullMarked
package org.candour.api.reviews.commission;

import org.jspecify.annotations.NullMarked;
