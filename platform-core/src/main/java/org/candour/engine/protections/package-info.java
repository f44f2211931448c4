/** What a case protects: restricted answers, hidden addresses, and where either is repeated. */
@NullMarked
package org.candour.engine.protections;

import org.jspecify.annotations.NullMarked;
