/**
 * File uploads in page forms. The other fields reach the controller as an ordinary URL-encoded
 * form. May depend only on HTTP infrastructure and byte strings.
 */
@NullMarked
package org.candour.web.upload;

import org.jspecify.annotations.NullMarked;
