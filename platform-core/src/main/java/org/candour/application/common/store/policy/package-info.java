/**
 * The repository and row types for policy editing: drafts with all their revisions, and examples.
 */
@NullMarked
package org.candour.application.common.store.policy;

import org.jspecify.annotations.NullMarked;
