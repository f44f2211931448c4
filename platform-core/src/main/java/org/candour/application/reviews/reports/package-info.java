/** The report that a review sends to an outside body: drafting, editing and sign-off. */
@NullMarked
package org.candour.application.reviews.reports;

import org.jspecify.annotations.NullMarked;
