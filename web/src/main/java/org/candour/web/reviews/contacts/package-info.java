/** Pages for contact with the family and practitioners. */
@NullMarked
package org.candour.web.reviews.contacts;

import org.jspecify.annotations.NullMarked;
