/**
 * JSON input and output: strict parsing with line and column numbers, request readers that collect
 * all validation errors, and the wire format of domain values. May depend on the platform core and
 * Jackson.
 */
@NullMarked
package org.candour.api.common.json;

import org.jspecify.annotations.NullMarked;
