/** Lists everything that is stored, previews an erasure and erases chosen items. */
@NullMarked
package org.candour.casework.erasure;

import org.jspecify.annotations.NullMarked;
