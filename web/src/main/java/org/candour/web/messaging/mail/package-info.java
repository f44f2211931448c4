/**
 * The page for email preferences and failed deliveries. Depends on the shared web and form helpers
 * and on the application layer.
 */
@NullMarked
package org.candour.web.messaging.mail;

import org.jspecify.annotations.NullMarked;
