/**
 * Repository interfaces and their row types. They deal in bytes and identifiers and do not
 * interpret the content of entries.
 *
 * <p>This package has the repositories that all features share. A feature's own repository is in
 * the feature's package, or in a sub-package here if a lower layer (such as erasure) also uses it.
 */
@NullMarked
package org.candour.application.common.store;

import org.jspecify.annotations.NullMarked;
