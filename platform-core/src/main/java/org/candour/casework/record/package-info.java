/** The audit trail: journal entries, the access log, exports, proofs and signed tree heads. */
@NullMarked
package org.candour.casework.record;

import org.jspecify.annotations.NullMarked;
