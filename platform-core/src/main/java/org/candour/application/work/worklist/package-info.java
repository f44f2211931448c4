/** Task and case lists, case search and their spreadsheets, read from projections. */
@NullMarked
package org.candour.application.work.worklist;

import org.jspecify.annotations.NullMarked;
