/** The audit trail: journal entries, the access log, exports, proofs and signed tree heads. */
@NullMarked
package org.candour.application.records.audittrail;

import org.jspecify.annotations.NullMarked;
