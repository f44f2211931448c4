/**
 * Integrity verification of the audit trail: hash chains, Merkle trees, signed tree heads, and the
 * checks of a partnership's data and of exported files. It is independent of what entries mean and
 * of the code that wrote them. Depends only on the JDK, so that it can be audited and run on its
 * own.
 */
@NullMarked
package org.candour.proof;

import org.jspecify.annotations.NullMarked;
