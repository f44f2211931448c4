/** The questions, subjects, returns and urgent concerns of an audit, read from its journal. */
@NullMarked
package org.candour.engine.audit;

import org.jspecify.annotations.NullMarked;
