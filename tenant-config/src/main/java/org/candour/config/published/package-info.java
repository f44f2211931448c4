/**
 * Adapts published and draft policies for the application layer. May depend on all of
 * tenant-config; no other package imports it.
 */
@NullMarked
package org.candour.config.published;

import org.jspecify.annotations.NullMarked;
