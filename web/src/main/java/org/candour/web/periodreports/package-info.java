/** Pages for annual and highlight reports. */
@NullMarked
package org.candour.web.periodreports;

import org.jspecify.annotations.NullMarked;
