/**
 * Signing of tree heads inside the application server: the key, the external head directory and the
 * background job. May depend on application services and the audit proof code.
 */
@NullMarked
package org.candour.deploy.audittrail;

import org.jspecify.annotations.NullMarked;
