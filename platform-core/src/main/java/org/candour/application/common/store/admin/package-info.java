/**
 * Repositories for tenant administration: how the operator opens and closes partnerships, and their
 * invitations and sandboxes.
 */
@NullMarked
package org.candour.application.common.store.admin;

import org.jspecify.annotations.NullMarked;
