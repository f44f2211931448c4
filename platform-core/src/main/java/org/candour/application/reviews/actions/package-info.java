/** Actions that follow reviews, both individually and listed across all cases. */
@NullMarked
package org.candour.application.reviews.actions;

import org.jspecify.annotations.NullMarked;
