/**
 * Document generation. Combines the service's own papers, as tagged text, and attached files into
 * one PDF, and writes single papers as Word documents. Knows nothing about cases. Depends only on
 * the JDK and the PDF and template libraries.
 */
@NullMarked
package org.candour.document.pdf;

import org.jspecify.annotations.NullMarked;
