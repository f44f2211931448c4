/**
 * Post/Redirect/Get for forms that have a preview stage, which gives the preview page its own URL.
 */
@NullMarked
package org.candour.web.look;

import org.jspecify.annotations.NullMarked;
