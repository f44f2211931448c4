/**
 * REST endpoints for policy drafts, their approval and version comparison. May depend on framework
 * configuration, the platform core and API packages that have no endpoints of their own.
 */
@NullMarked
package org.candour.api.policy;

import org.jspecify.annotations.NullMarked;
