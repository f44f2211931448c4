/** Repositories for attached files, stored as metadata rows and encrypted chunks. */
@NullMarked
package org.candour.application.common.store.files;

import org.jspecify.annotations.NullMarked;
