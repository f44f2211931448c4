/**
 * Backup and restore of the database, and export and import of a whole partnership. Uses plain JDBC
 * and runs without the service. Depends on the SQL repositories and audit trail verification.
 */
@NullMarked
package org.candour.persistence.backup;

import org.jspecify.annotations.NullMarked;
