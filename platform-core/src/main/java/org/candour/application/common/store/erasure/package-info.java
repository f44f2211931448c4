/** The repository that finds the drafts and notes that an erasure must redact. */
@NullMarked
package org.candour.application.common.store.erasure;

import org.jspecify.annotations.NullMarked;
