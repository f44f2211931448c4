/** The embedded MariaDB server. May depend only on settings and the JDK. */
@NullMarked
package org.candour.deploy.database;

import org.jspecify.annotations.NullMarked;
