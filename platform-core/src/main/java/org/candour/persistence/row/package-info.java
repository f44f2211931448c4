/** JPA entities, their composite keys, column converters and JDBC connection helpers. */
@NullMarked
package org.candour.persistence.row;

import org.jspecify.annotations.NullMarked;
