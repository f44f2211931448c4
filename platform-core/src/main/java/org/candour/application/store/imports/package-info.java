/** Storage of the choices made in earlier imports. */
@NullMarked
package org.candour.application.store.imports;

import org.jspecify.annotations.NullMarked;
