/** Finds the names and other details of a case's people in text. It does no I/O. */
@NullMarked
package org.candour.application.common.identifiers;

import org.jspecify.annotations.NullMarked;
