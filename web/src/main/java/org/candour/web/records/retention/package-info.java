/**
 * Pages for data retention: records past their retention period, holds, and erasure of a whole
 * record. Depends on the form, preview and shared web helpers.
 */
@NullMarked
package org.candour.web.records.retention;

import org.jspecify.annotations.NullMarked;
