/**
 * REST endpoints for files attached to cases, steps and meetings. May depend on the platform core
 * and on API packages that have no endpoints of their own.
 */
@NullMarked
package org.candour.api.cases.files;

import org.jspecify.annotations.NullMarked;
