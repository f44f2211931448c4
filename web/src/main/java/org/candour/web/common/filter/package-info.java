/**
 * Filters and providers that apply to every page: security headers, rate limits, file uploads,
 * static files and the view engine.
 */
@NullMarked
package org.candour.web.common.filter;

import org.jspecify.annotations.NullMarked;
