/**
 * Repository interfaces and their row types. They deal in bytes and identifiers and do not
 * interpret the content of entries.
 */
@NullMarked
package org.candour.application.store;

import org.jspecify.annotations.NullMarked;
