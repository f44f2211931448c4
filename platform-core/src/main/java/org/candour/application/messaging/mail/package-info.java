/**
 * Email notifications. Each is put in the outbox together with the entry it reports, and is
 * rendered when it is sent. No email contains personal details or user-entered text.
 *
 * <p>A row is one notification for one user and holds only ids, so the outbox has nothing to erase.
 * A node claims an email before sending it. If the node fails before recording the result, the
 * claim expires and the email is sent again with the same {@code Message-ID}. An invitation gets a
 * new link each time, and so a new id.
 *
 * <p>A meeting's calendar file keeps its {@code UID}, and its {@code SEQUENCE} rises with each
 * change. A person who is no longer expected gets a {@code CANCEL} for themselves alone: at once
 * for a change of people or agenda, and otherwise with the next round of reminders.
 */
@NullMarked
package org.candour.application.messaging.mail;

import org.jspecify.annotations.NullMarked;
