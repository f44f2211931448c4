/** Pages for the directory of named organisations and their contacts. */
@NullMarked
package org.candour.web.people.organisations;

import org.jspecify.annotations.NullMarked;
