/**
 * Webhook delivery inside the application server: the background job and its HTTP client. May
 * depend on application services and startup code.
 */
@NullMarked
package org.candour.deploy.webhooks;

import org.jspecify.annotations.NullMarked;
