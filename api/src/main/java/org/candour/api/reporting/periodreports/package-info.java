/** Annual and highlight reports. */
@NullMarked
package org.candour.api.reporting.periodreports;

import org.jspecify.annotations.NullMarked;
