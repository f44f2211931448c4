/**
 * Quorum and voting rules. Each rule type evaluates a meeting and explains the result. May depend
 * on the domain packages for bodies, criteria, tenancy, time and rules.
 */
@NullMarked
package org.candour.domain.quorum;

import org.jspecify.annotations.NullMarked;
