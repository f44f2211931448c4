/** The endpoints that check and download the evidence for an inspector. */
@NullMarked
package org.candour.api.assurance.evidence;

import org.jspecify.annotations.NullMarked;
