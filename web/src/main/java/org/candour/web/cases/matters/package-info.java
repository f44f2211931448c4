/** The Business pages: the registers of matters, and opening one. */
@NullMarked
package org.candour.web.cases.matters;

import org.jspecify.annotations.NullMarked;
