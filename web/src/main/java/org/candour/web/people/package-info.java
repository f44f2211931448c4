/**
 * Pages for a partnership's people and their appointments. Depends on the shared web and form
 * helpers, the case and erasure pages, and the application layer.
 */
@NullMarked
package org.candour.web.people;

import org.jspecify.annotations.NullMarked;
