/**
 * Pages for appointing a review's reviewer and tracking its costs, and the reviewer's workspace.
 */
@NullMarked
package org.candour.web.commission;

import org.jspecify.annotations.NullMarked;
