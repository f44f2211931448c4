/** REST endpoints for the documents of a review, their comments and their templates. */
@NullMarked
package org.candour.api.reviews.documents;

import org.jspecify.annotations.NullMarked;
