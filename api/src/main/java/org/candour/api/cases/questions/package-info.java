/** REST endpoints for the questions that are put to agencies. */
@NullMarked
package org.candour.api.cases.questions;

import org.jspecify.annotations.NullMarked;
