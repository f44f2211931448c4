/** Annual and highlight reports, drafted from the partnership's records. */
@NullMarked
package org.candour.application.reporting.periodreports;

import org.jspecify.annotations.NullMarked;
