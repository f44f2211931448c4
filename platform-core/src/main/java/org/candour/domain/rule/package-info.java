/**
 * Rule ids, citations, enforcement levels and reasons, which let every result cite the rule behind
 * it. Depends only on the JDK.
 */
@NullMarked
package org.candour.domain.rule;

import org.jspecify.annotations.NullMarked;
