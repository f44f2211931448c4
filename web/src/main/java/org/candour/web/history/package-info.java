/** Pages for importing, reading and removing a partnership's history. */
@NullMarked
package org.candour.web.history;

import org.jspecify.annotations.NullMarked;
