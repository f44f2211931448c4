/** The download that follows reviews to their findings, actions and impact, for an inspector. */
@NullMarked
package org.candour.application.assurance.evidence;

import org.jspecify.annotations.NullMarked;
