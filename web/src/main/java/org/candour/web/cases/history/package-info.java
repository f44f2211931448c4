/** A case's History tab: its entries, notes and access log. */
@NullMarked
package org.candour.web.cases.history;

import org.jspecify.annotations.NullMarked;
