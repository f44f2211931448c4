/** The audit trail: journal entries, the access log, exports, proofs and signed tree heads. */
@NullMarked
package org.candour.application.audittrail;

import org.jspecify.annotations.NullMarked;
