/**
 * Pages for the actions that follow from reviews: a case's action plan, a single action, and the
 * list across all cases.
 */
@NullMarked
package org.candour.web.reviews.actions;

import org.jspecify.annotations.NullMarked;
