/**
 * Pages for the case list, a single case and its timeline. Depends on the shared web and form
 * helpers and on the application layer.
 */
@NullMarked
package org.candour.web.cases;

import org.jspecify.annotations.NullMarked;
