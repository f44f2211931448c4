/**
 * Pages for what recurs outside any review: how often bodies meet, and the duties of a body or of
 * the partnership.
 */
@NullMarked
package org.candour.web.meetings.bodies;

import org.jspecify.annotations.NullMarked;
