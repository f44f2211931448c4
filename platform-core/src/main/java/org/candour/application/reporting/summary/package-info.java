/** The reviews, recommendations and actions that charts and reports count, live and imported. */
@NullMarked
package org.candour.application.reporting.summary;

import org.jspecify.annotations.NullMarked;
