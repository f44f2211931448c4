/** Storage of matters. */
@NullMarked
package org.candour.application.common.store.matters;

import org.jspecify.annotations.NullMarked;
