/** Generated documents: PDF, Word and Excel. They know nothing about cases. */
@NullMarked
package org.candour.document;

import org.jspecify.annotations.NullMarked;
