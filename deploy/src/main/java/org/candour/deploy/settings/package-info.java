/**
 * The operator's settings, validated at launch, and the data directory. May depend only on the JDK.
 */
@NullMarked
package org.candour.deploy.settings;

import org.jspecify.annotations.NullMarked;
