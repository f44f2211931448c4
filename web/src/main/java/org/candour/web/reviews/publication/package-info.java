/** The publication page of a case, and the public page with its feed. */
@NullMarked
package org.candour.web.reviews.publication;

import org.jspecify.annotations.NullMarked;
