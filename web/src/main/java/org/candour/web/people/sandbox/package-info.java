/**
 * Pages for the sandbox in which a partnership tries out its policy. Depends on the shared web
 * helpers and the tenant administration services.
 */
@NullMarked
package org.candour.web.people.sandbox;

import org.jspecify.annotations.NullMarked;
