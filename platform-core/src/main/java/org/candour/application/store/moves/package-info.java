/** Repositories for dry runs of a policy on open cases, and for migrating those cases to it. */
@NullMarked
package org.candour.application.store.moves;

import org.jspecify.annotations.NullMarked;
