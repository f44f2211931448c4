/**
 * The operator's pages, and the page on which an invited user joins a partnership. Depends on the
 * shared web and form helpers and on the tenant administration services.
 */
@NullMarked
package org.candour.web.people.admin;

import org.jspecify.annotations.NullMarked;
