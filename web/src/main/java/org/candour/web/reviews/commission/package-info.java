/**
 * Pages for appointing a review's reviewer and tracking its costs, and the reviewer's workspace.
 */
@NullMarked
package org.candour.web.reviews.commission;

import org.jspecify.annotations.NullMarked;
