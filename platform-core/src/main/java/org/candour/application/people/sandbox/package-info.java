/**
 * Sandboxes in which a partnership tries out its policy, with demo users and a clock that can be
 * advanced. Depends on the application layer and tenant provisioning.
 */
@NullMarked
package org.candour.application.people.sandbox;

import org.jspecify.annotations.NullMarked;
