/** Commissioning a reviewer for one review, and what the review costs. */
@NullMarked
package org.candour.application.reviews.commission;

import org.jspecify.annotations.NullMarked;
