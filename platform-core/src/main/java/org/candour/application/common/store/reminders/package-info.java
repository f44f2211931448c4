/** The repository through which reminders read a partnership's dated work. */
@NullMarked
package org.candour.application.common.store.reminders;

import org.jspecify.annotations.NullMarked;
