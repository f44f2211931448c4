/** The documents of a review: their versions, templates and rounds of comments. */
@NullMarked
package org.candour.application.reviews.documents;

import org.jspecify.annotations.NullMarked;
