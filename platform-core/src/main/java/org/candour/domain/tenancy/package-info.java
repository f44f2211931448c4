/**
 * Identifiers for the partnership (tenant) and the person. Depends only on the JDK and the storage
 * annotation.
 */
@NullMarked
package org.candour.domain.tenancy;

import org.jspecify.annotations.NullMarked;
