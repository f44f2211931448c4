/** Serialisation of journal entries, with personal values stored separately. */
@NullMarked
package org.candour.application.common.journal;

import org.jspecify.annotations.NullMarked;
