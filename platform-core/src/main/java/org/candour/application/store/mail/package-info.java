/**
 * The outbox of notifications waiting to be sent. Depends only on the JDK, JSpecify and the
 * integrity and tenancy types.
 */
@NullMarked
package org.candour.application.store.mail;

import org.jspecify.annotations.NullMarked;
