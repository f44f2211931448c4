/**
 * REST endpoints for retention: expired records, holds and erasure of whole records. May depend on
 * the API's shared request, JSON and error handling, and on application services.
 */
@NullMarked
package org.candour.api.records.retention;

import org.jspecify.annotations.NullMarked;
