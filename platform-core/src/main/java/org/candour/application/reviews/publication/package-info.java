/** Prepares, checks, publishes and withdraws releases, and serves them to the public. */
@NullMarked
package org.candour.application.reviews.publication;

import org.jspecify.annotations.NullMarked;
