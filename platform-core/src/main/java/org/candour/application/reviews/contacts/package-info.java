/** Queries and letters for those who contact the family and practitioners of a case. */
@NullMarked
package org.candour.application.reviews.contacts;

import org.jspecify.annotations.NullMarked;
