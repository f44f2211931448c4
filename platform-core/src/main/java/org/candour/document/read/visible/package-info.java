/** What a person sees of formatted text. Every format's reader decides that here. */
@NullMarked
package org.candour.document.read.visible;

import org.jspecify.annotations.NullMarked;
