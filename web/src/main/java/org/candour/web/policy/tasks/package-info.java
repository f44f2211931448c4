/**
 * The checklist of decisions that a policy leaves to its partnership. Depends on the shared web
 * helpers and the application layer.
 */
@NullMarked
package org.candour.web.policy.tasks;

import org.jspecify.annotations.NullMarked;
