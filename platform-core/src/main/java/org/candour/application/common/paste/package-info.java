/** Converts what a word processor or spreadsheet puts on the clipboard to a report's text. */
@NullMarked
package org.candour.application.common.paste;

import org.jspecify.annotations.NullMarked;
