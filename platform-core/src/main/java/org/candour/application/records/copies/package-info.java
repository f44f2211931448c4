/** Finds the copies of what is erased from a case, and erases them in the same act. */
@NullMarked
package org.candour.application.records.copies;

import org.jspecify.annotations.NullMarked;
