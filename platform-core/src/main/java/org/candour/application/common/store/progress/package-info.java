/** The projection of review progress and open tasks, for the home page and the case list. */
@NullMarked
package org.candour.application.common.store.progress;

import org.jspecify.annotations.NullMarked;
