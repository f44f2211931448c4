/** The home page, task lists, search and spreadsheets. */
@NullMarked
package org.candour.api.work.worklist;

import org.jspecify.annotations.NullMarked;
