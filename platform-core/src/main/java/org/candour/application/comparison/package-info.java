/**
 * Statistics for scrutineers across the partnerships that appointed them. Each partnership is read
 * separately, as its own tenant, through the application layer; there is no cross-tenant query.
 */
@NullMarked
package org.candour.application.comparison;

import org.jspecify.annotations.NullMarked;
