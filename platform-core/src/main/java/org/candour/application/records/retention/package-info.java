/**
 * Application services for data retention: expired records, holds and the erasure of a whole
 * record. Depends on the case and meeting services and the request context.
 */
@NullMarked
package org.candour.application.records.retention;

import org.jspecify.annotations.NullMarked;
