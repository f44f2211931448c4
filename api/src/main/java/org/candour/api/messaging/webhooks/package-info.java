/**
 * REST endpoints for webhooks ({@code /callbacks}), which notify other systems of case changes. May
 * depend on the API's shared request, JSON and error handling, and on application services.
 */
@NullMarked
package org.candour.api.messaging.webhooks;

import org.jspecify.annotations.NullMarked;
