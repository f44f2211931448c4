/** Reads and writes documents, and knows nothing about cases. */
@NullMarked
package org.candour.document;

import org.jspecify.annotations.NullMarked;
