/** Dry runs: what another framework version would change for open cases. */
@NullMarked
package org.candour.engine.dryrun;

import org.jspecify.annotations.NullMarked;
