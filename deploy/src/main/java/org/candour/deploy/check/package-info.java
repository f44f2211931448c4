/**
 * The results of the {@code check} command, and the checks of this host. Runs in the launcher, so
 * it uses only the JDK and the settings.
 */
@NullMarked
package org.candour.deploy.check;

import org.jspecify.annotations.NullMarked;
