/**
 * The page that manages webhooks. Depends on the shared web and form helpers and on the application
 * layer.
 */
@NullMarked
package org.candour.web.messaging.webhooks;

import org.jspecify.annotations.NullMarked;
