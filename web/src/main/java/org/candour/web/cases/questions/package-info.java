/** Pages for putting a question to agencies, and for replying to one. */
@NullMarked
package org.candour.web.cases.questions;

import org.jspecify.annotations.NullMarked;
