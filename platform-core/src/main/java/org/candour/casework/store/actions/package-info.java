/** The repository and row types for listing actions across cases. */
@NullMarked
package org.candour.casework.store.actions;

import org.jspecify.annotations.NullMarked;
