/** Spreadsheet downloads of lists, with the same filters as their pages. */
@NullMarked
package org.candour.web.lists;

import org.jspecify.annotations.NullMarked;
