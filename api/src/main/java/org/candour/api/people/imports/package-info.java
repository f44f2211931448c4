/** The REST endpoint that imports a list of people. */
@NullMarked
package org.candour.api.people.imports;

import org.jspecify.annotations.NullMarked;
