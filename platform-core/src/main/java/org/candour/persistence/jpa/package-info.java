/** JPA entities, their composite keys, column converters and JDBC connection helpers. */
@NullMarked
package org.candour.persistence.jpa;

import org.jspecify.annotations.NullMarked;
