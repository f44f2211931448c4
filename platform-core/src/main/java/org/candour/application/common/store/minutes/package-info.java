/** Row types for draft minutes. */
@NullMarked
package org.candour.application.common.store.minutes;

import org.jspecify.annotations.NullMarked;
