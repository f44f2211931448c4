/** Diagnoses a draft's broken and failing examples, and fixes them in groups. */
@NullMarked
package org.candour.config.repair;

import org.jspecify.annotations.NullMarked;
