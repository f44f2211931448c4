/** Case access: who can open a case, and the commands that request, grant or restrict access. */
@NullMarked
package org.candour.application.access;

import org.jspecify.annotations.NullMarked;
