/** Controls and headings that the forms of a review share. */
@NullMarked
package org.candour.web.reviews.form;

import org.jspecify.annotations.NullMarked;
