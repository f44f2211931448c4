/** What is stored, and erasing it. */
@NullMarked
package org.candour.api.records.erasure;

import org.jspecify.annotations.NullMarked;
