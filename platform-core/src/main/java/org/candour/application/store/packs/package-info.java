/** The repository and row types for meeting and review packs. */
@NullMarked
package org.candour.application.store.packs;

import org.jspecify.annotations.NullMarked;
