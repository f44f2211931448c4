/** The comments on a draft, whether it is attached or written in Candour. */
@NullMarked
package org.candour.web.reviews.comments;

import org.jspecify.annotations.NullMarked;
