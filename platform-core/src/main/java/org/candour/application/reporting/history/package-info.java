/** Importing, reading and removing the reviews from before a partnership used the service. */
@NullMarked
package org.candour.application.reporting.history;

import org.jspecify.annotations.NullMarked;
