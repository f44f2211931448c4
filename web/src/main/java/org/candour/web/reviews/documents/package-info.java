/** The Documents tab of a case: its reports, packs, papers, letters and files. */
@NullMarked
package org.candour.web.reviews.documents;

import org.jspecify.annotations.NullMarked;
