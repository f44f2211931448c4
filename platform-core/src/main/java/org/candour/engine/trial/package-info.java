/** Dry runs: what another framework version would change for open cases. */
@NullMarked
package org.candour.engine.trial;

import org.jspecify.annotations.NullMarked;
