/** Dry runs of a policy against open cases, and migration of cases to another policy version. */
@NullMarked
package org.candour.application.policy.casemigration;

import org.jspecify.annotations.NullMarked;
