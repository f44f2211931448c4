/**
 * The database implementation of the store: JPA entities, plain SQL for cases and for what JPA
 * cannot express, and the schema and its grants. May depend on the repository interfaces and their
 * records, the tenancy and proof packages, JPA, JDBC, Flyway and CDI. Only start-up code depends on
 * it.
 */
@NullMarked
package org.candour.persistence;

import org.jspecify.annotations.NullMarked;
