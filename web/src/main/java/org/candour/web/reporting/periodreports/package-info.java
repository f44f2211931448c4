/** Pages for annual and highlight reports. */
@NullMarked
package org.candour.web.reporting.periodreports;

import org.jspecify.annotations.NullMarked;
