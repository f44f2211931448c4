/** The stored summaries of cases, for charts and reports. */
@NullMarked
package org.candour.application.common.store.summary;

import org.jspecify.annotations.NullMarked;
