/** The repository and row types for meeting and review packs. */
@NullMarked
package org.candour.casework.store.packs;

import org.jspecify.annotations.NullMarked;
