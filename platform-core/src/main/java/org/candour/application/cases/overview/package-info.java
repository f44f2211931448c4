/** The query behind a case's overview page. */
@NullMarked
package org.candour.application.cases.overview;

import org.jspecify.annotations.NullMarked;
