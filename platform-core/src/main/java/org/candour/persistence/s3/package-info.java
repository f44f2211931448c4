/** Storage outside the database. Depends only on the store's interfaces and the JDK. */
@NullMarked
package org.candour.persistence.s3;

import org.jspecify.annotations.NullMarked;
