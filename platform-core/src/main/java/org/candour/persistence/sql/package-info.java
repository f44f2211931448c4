/**
 * JDBC repositories, for the data that every request reads or writes and for queries that JPA
 * cannot express.
 */
@NullMarked
package org.candour.persistence.sql;

import org.jspecify.annotations.NullMarked;
