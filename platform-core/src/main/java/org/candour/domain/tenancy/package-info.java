/** Identifiers for the partnership (tenant) and the person. Depends only on the JDK. */
@NullMarked
package org.candour.domain.tenancy;

import org.jspecify.annotations.NullMarked;
