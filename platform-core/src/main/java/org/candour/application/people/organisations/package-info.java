/** The directory of named organisations and their contacts. */
@NullMarked
package org.candour.application.people.organisations;

import org.jspecify.annotations.NullMarked;
