/** The pages of multi-agency audits and self-assessments. */
@NullMarked
package org.candour.web.assurance.audit;

import org.jspecify.annotations.NullMarked;
