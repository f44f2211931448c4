/** Pages for contact with the family and practitioners. */
@NullMarked
package org.candour.web.contacts;

import org.jspecify.annotations.NullMarked;
