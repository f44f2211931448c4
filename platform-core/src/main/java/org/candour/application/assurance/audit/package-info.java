/** Commands and queries on multi-agency audits and self-assessments. */
@NullMarked
package org.candour.application.assurance.audit;

import org.jspecify.annotations.NullMarked;
