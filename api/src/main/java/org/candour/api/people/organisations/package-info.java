/** REST endpoints for the directory of named organisations. */
@NullMarked
package org.candour.api.people.organisations;

import org.jspecify.annotations.NullMarked;
