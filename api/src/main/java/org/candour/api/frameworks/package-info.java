/**
 * REST endpoints for partnerships and their published frameworks. May depend on framework
 * configuration, the platform core and API packages that have no endpoints of their own.
 */
@NullMarked
package org.candour.api.frameworks;

import org.jspecify.annotations.NullMarked;
