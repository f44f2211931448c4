/**
 * Recovers the intended text from files that users have saved or pasted, normalising encodings,
 * whitespace, dashes and quotation marks. Depends only on the JDK, the validation errors and the
 * line index.
 */
@NullMarked
package org.candour.config.cleanup;

import org.jspecify.annotations.NullMarked;
