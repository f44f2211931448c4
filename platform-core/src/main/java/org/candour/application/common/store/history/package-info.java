/** Imported history: past reviews with their findings, recommendations and actions. */
@NullMarked
package org.candour.application.common.store.history;

import org.jspecify.annotations.NullMarked;
