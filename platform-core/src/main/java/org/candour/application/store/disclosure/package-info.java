/** Storage for the disclosure check. */
@NullMarked
package org.candour.application.store.disclosure;

import org.jspecify.annotations.NullMarked;
