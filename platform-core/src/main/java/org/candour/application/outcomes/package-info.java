/** Compares the outcomes and timeliness of the partnerships that one person scrutinises. */
@NullMarked
package org.candour.application.outcomes;

import org.jspecify.annotations.NullMarked;
