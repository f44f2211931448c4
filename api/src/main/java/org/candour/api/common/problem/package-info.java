/**
 * Error responses as problem details (RFC 9457), in plain English and with every reason. May depend
 * on the platform core and on the API's JSON handling.
 */
@NullMarked
package org.candour.api.common.problem;

import org.jspecify.annotations.NullMarked;
