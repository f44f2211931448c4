/** The repository and row types for listing actions across cases. */
@NullMarked
package org.candour.application.common.store.actions;

import org.jspecify.annotations.NullMarked;
