/** The repository and row types for draft agency returns. */
@NullMarked
package org.candour.application.common.store.returns;

import org.jspecify.annotations.NullMarked;
