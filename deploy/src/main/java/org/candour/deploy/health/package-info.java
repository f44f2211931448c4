/**
 * Health checks, metrics and request logging for load balancers and monitoring, running inside the
 * application server. May depend on the application's repository interfaces.
 */
@NullMarked
package org.candour.deploy.health;

import org.jspecify.annotations.NullMarked;
