/** The REST API under {@code /api}. May depend on framework configuration and the platform core. */
@NullMarked
package org.candour.api;

import org.jspecify.annotations.NullMarked;
