/** Lists everything that is stored, previews an erasure and erases chosen items. */
@NullMarked
package org.candour.application.records.erasure;

import org.jspecify.annotations.NullMarked;
