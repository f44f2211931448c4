/** Questions that are put to agencies about their returns, and the replies. */
@NullMarked
package org.candour.application.cases.questions;

import org.jspecify.annotations.NullMarked;
