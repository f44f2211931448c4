/** Letters generated from a case. */
@NullMarked
package org.candour.web.cases.letters;

import org.jspecify.annotations.NullMarked;
