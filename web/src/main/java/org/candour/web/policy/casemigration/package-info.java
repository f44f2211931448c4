/**
 * Pages for dry-running a policy against open cases and migrating cases to it. Depends on the
 * shared web and form helpers and on the application layer.
 */
@NullMarked
package org.candour.web.policy.casemigration;

import org.jspecify.annotations.NullMarked;
