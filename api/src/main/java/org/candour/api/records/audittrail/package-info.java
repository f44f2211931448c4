/**
 * REST endpoints for the audit trail: independently verifiable exports, signed tree heads and their
 * public keys. May depend on the platform core and on API packages that have no endpoints of their
 * own.
 */
@NullMarked
package org.candour.api.records.audittrail;

import org.jspecify.annotations.NullMarked;
