/** REST endpoints for multi-agency audits and self-assessments. */
@NullMarked
package org.candour.api.assurance.audit;

import org.jspecify.annotations.NullMarked;
