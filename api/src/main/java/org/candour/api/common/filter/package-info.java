/**
 * Filters and helpers common to all API requests: resolving the caller and partnership, body size
 * limits and command options. May depend on the platform core and on the API's JSON and error
 * handling.
 */
@NullMarked
package org.candour.api.common.filter;

import org.jspecify.annotations.NullMarked;
