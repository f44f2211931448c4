/** Annual and highlight reports. */
@NullMarked
package org.candour.api.periodreports;

import org.jspecify.annotations.NullMarked;
