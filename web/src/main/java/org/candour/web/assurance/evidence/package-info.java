/** The pages that choose, check and download the evidence for an inspector. */
@NullMarked
package org.candour.web.assurance.evidence;

import org.jspecify.annotations.NullMarked;
