/** Importing, reading and removing the reviews from before a partnership used the service. */
@NullMarked
package org.candour.application.history;

import org.jspecify.annotations.NullMarked;
