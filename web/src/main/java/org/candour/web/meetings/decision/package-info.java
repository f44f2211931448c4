/**
 * The decision on a meeting's open case. Depends on the shared web and form helpers, the case and
 * meeting pages, and the application layer.
 */
@NullMarked
package org.candour.web.meetings.decision;

import org.jspecify.annotations.NullMarked;
