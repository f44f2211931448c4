/** Contact with the family and the practitioners of a case. */
@NullMarked
package org.candour.engine.contacts;

import org.jspecify.annotations.NullMarked;
