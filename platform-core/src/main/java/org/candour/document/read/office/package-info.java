/** Identifies office files and opens their containers within fixed limits. */
@NullMarked
package org.candour.document.read.office;

import org.jspecify.annotations.NullMarked;
