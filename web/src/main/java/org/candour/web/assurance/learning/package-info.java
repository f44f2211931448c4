/** The pages for findings, bulletins, learning events, courses and surveys. */
@NullMarked
package org.candour.web.assurance.learning;

import org.jspecify.annotations.NullMarked;
