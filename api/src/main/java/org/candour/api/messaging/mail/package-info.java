/** Email preferences and failed deliveries. */
@NullMarked
package org.candour.api.messaging.mail;

import org.jspecify.annotations.NullMarked;
