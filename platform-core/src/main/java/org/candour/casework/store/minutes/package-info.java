/** Row types for draft minutes. */
@NullMarked
package org.candour.casework.store.minutes;

import org.jspecify.annotations.NullMarked;
