/** REST endpoints that export lists as spreadsheets. */
@NullMarked
package org.candour.api.lists;

import org.jspecify.annotations.NullMarked;
