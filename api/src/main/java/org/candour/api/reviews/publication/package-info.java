/** REST endpoints for publishing a review and managing the public page. */
@NullMarked
package org.candour.api.reviews.publication;

import org.jspecify.annotations.NullMarked;
