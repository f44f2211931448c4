/** The rows and pages that every list returns. */
@NullMarked
package org.candour.application.common.lists;

import org.jspecify.annotations.NullMarked;
