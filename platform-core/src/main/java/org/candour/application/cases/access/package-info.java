/** Case access: who can open a case, and the commands that request, grant or restrict access. */
@NullMarked
package org.candour.application.cases.access;

import org.jspecify.annotations.NullMarked;
