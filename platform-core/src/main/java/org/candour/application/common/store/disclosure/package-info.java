/** Storage for the disclosure check. */
@NullMarked
package org.candour.application.common.store.disclosure;

import org.jspecify.annotations.NullMarked;
