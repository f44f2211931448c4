/** REST endpoints for contact with the family and practitioners. */
@NullMarked
package org.candour.api.reviews.contacts;

import org.jspecify.annotations.NullMarked;
