/** Row types for users' private notes and personal tasks. */
@NullMarked
package org.candour.application.common.store.notes;

import org.jspecify.annotations.NullMarked;
