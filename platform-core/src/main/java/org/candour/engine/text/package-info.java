/**
 * Turns journal entries into plain sentences. Pages and exports share this text and add their own
 * presentation. May depend on the engine and the domain.
 */
@org.jspecify.annotations.NullMarked
package org.candour.engine.text;
