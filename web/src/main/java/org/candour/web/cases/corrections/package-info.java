/**
 * Pages for correcting a journal entry of a case. Depends on the shared web and form helpers, the
 * case pages and the application layer.
 */
@NullMarked
package org.candour.web.cases.corrections;

import org.jspecify.annotations.NullMarked;
