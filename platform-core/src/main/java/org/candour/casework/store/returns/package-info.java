/** The repository and row types for draft agency returns. */
@NullMarked
package org.candour.casework.store.returns;

import org.jspecify.annotations.NullMarked;
