/** Error pages, and the exception mappers and filter that produce them. */
@NullMarked
package org.candour.web.common.error;

import org.jspecify.annotations.NullMarked;
