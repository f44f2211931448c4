/** HTML escaping for templates. */
@NullMarked
package org.candour.web.html;

import org.jspecify.annotations.NullMarked;
