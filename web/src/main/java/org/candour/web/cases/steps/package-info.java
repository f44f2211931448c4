/**
 * Forms for the steps of a review: completing, endorsing, extending and settling. Depends on the
 * shared web and form helpers, the case pages and the application layer.
 */
@NullMarked
package org.candour.web.cases.steps;

import org.jspecify.annotations.NullMarked;
