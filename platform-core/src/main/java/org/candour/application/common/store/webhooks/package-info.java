/**
 * The repository and row type for webhooks, which notify API clients when a case changes. Depends
 * only on the JDK, JSpecify and the integrity and tenancy types.
 */
@NullMarked
package org.candour.application.common.store.webhooks;

import org.jspecify.annotations.NullMarked;
