/**
 * Infrastructure shared by all pages: rendering, layout, headers, error pages, sign-in, and forms
 * saved after a session expired. Depends on the application layer, session management and the types
 * that they use.
 */
@NullMarked
package org.candour.web.shared;

import org.jspecify.annotations.NullMarked;
