/** REST endpoints for the directory of named organisations. */
@NullMarked
package org.candour.api.organisations;

import org.jspecify.annotations.NullMarked;
