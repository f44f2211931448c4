/** A scrutineer's challenges: what each is about, who answers it and what waits for the answer. */
@NullMarked
package org.candour.engine.challenges;

import org.jspecify.annotations.NullMarked;
