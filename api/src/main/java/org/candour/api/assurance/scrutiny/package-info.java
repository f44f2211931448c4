/** REST endpoints for scrutiny: comparisons, review statistics and audit samples. */
@NullMarked
package org.candour.api.assurance.scrutiny;

import org.jspecify.annotations.NullMarked;
