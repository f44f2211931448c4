/** Letters generated from a case. */
@NullMarked
package org.candour.web.letters;

import org.jspecify.annotations.NullMarked;
