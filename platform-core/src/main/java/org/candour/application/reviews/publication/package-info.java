/**
 * Prepares, checks, publishes and withdraws releases, and serves them to the public.
 *
 * <p>The public page reads only copies, never a case. Another feature publishes by saving a {@code
 * ReleaseRow}. A withdrawn release answers 410, and anything never released 404.
 */
@NullMarked
package org.candour.application.reviews.publication;

import org.jspecify.annotations.NullMarked;
