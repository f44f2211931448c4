/** Storage of the choices made in earlier imports. */
@NullMarked
package org.candour.application.common.store.imports;

import org.jspecify.annotations.NullMarked;
