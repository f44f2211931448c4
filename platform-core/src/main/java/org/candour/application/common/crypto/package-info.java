/**
 * Secrets and encryption: bearer secrets of which the service stores only a hash, keys held outside
 * the database, and the cipher that uses them. Depends only on the JDK, JSpecify and the integrity
 * and tenancy types.
 */
@NullMarked
package org.candour.application.common.crypto;

import org.jspecify.annotations.NullMarked;
