/** REST endpoints for a review's reviewer and costs. */
@NullMarked
package org.candour.api.commission;

import org.jspecify.annotations.NullMarked;
