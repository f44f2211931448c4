/**
 * Pages for closing a case that was opened by mistake or passed on. Depends on the case pages and
 * the shared web and form helpers.
 */
@NullMarked
package org.candour.web.cases.ending;

import org.jspecify.annotations.NullMarked;
