/**
 * Setup tasks: the choices that a new policy leaves to its partnership. Depends on request handling
 * and the store.
 */
@NullMarked
package org.candour.casework.opening;

import org.jspecify.annotations.NullMarked;
