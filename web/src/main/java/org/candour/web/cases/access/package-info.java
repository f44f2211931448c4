/**
 * Pages for access to a case: requests, responses, declarations and protections. Depends on the
 * shared web, form and case page code and on the application layer.
 */
@NullMarked
package org.candour.web.cases.access;

import org.jspecify.annotations.NullMarked;
