/** REST endpoints for a case's protections. */
@NullMarked
package org.candour.api.cases.protections;

import org.jspecify.annotations.NullMarked;
