/** Migration of a case to another framework version, and the conditions that block it. */
@NullMarked
package org.candour.engine.casemigration;

import org.jspecify.annotations.NullMarked;
