/**
 * Reads what a file shows to a person who opens it, and leaves out what it hides. {@link
 * org.candour.document.read.text.TextExtractor} is the entry point.
 */
@NullMarked
package org.candour.document.read.text;

import org.jspecify.annotations.NullMarked;
