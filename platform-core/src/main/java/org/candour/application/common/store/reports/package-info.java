/** The repositories for report tasks and the letterhead. */
@NullMarked
package org.candour.application.common.store.reports;

import org.jspecify.annotations.NullMarked;
