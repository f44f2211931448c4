/**
 * The page layout and the helpers that all pages share: templates, HTML escaping, URLs, paging and
 * flash messages.
 */
@NullMarked
package org.candour.web.common;

import org.jspecify.annotations.NullMarked;
