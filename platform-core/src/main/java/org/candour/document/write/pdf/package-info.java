/**
 * Document generation. Combines the service's own papers, as tagged text, and attached files into
 * one PDF, and writes single papers as Word documents. Knows nothing about cases.
 */
@NullMarked
package org.candour.document.write.pdf;

import org.jspecify.annotations.NullMarked;
