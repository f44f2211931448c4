/**
 * REST endpoints for the sandbox in which a partnership tries out its policy. May depend on the
 * API's shared request, JSON and error handling, and on tenant administration.
 */
@NullMarked
package org.candour.api.people.sandbox;

import org.jspecify.annotations.NullMarked;
