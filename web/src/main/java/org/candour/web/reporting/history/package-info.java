/** Pages for importing, reading and removing a partnership's history. */
@NullMarked
package org.candour.web.reporting.history;

import org.jspecify.annotations.NullMarked;
