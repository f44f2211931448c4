/** Startup tasks and periodic background jobs, running inside the application server. */
@NullMarked
package org.candour.deploy.jobs;

import org.jspecify.annotations.NullMarked;
