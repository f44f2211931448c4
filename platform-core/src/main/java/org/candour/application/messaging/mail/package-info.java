/**
 * Email notifications. Each is put in the outbox together with the entry it reports, and is
 * rendered when it is sent. No email contains personal details or user-entered text.
 */
@NullMarked
package org.candour.application.messaging.mail;

import org.jspecify.annotations.NullMarked;
