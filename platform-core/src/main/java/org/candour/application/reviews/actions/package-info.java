/**
 * Actions that follow reviews, both individually and listed across all cases.
 *
 * <p>The projection that finds actions holds none of their text. That is read from each case on
 * display, so a text search reads every candidate case.
 */
@NullMarked
package org.candour.application.reviews.actions;

import org.jspecify.annotations.NullMarked;
