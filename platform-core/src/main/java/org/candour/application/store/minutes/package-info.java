/** Row types for draft minutes. */
@NullMarked
package org.candour.application.store.minutes;

import org.jspecify.annotations.NullMarked;
