/** Repositories for attached files, stored as metadata rows and encrypted chunks. */
@NullMarked
package org.candour.application.store.files;

import org.jspecify.annotations.NullMarked;
