/** Case access: who can open a case, and the commands that request, grant or restrict access. */
@NullMarked
package org.candour.casework.access;

import org.jspecify.annotations.NullMarked;
