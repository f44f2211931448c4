/** REST endpoints for the actions arising from reviews, individually and across cases. */
@NullMarked
package org.candour.api.reviews.actions;

import org.jspecify.annotations.NullMarked;
