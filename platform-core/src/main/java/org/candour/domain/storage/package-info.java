/** The annotation that gives domain types their stored names. Depends only on the JDK. */
@NullMarked
package org.candour.domain.storage;

import org.jspecify.annotations.NullMarked;
