/** The text of a record that search and erasure look in. */
@NullMarked
package org.candour.application.common.search;

import org.jspecify.annotations.NullMarked;
