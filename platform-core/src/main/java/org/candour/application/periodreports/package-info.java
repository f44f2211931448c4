/** Annual and highlight reports, drafted from the partnership's records. */
@NullMarked
package org.candour.application.periodreports;

import org.jspecify.annotations.NullMarked;
