/** Storage of matters. */
@NullMarked
package org.candour.application.store.matters;

import org.jspecify.annotations.NullMarked;
