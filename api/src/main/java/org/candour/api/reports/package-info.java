/** REST endpoints for a review's report and the partnership's letterhead. */
@NullMarked
package org.candour.api.reports;

import org.jspecify.annotations.NullMarked;
