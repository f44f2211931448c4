/** The REST API for findings, bulletins, learning events, courses and surveys. */
@NullMarked
package org.candour.api.assurance.learning;

import org.jspecify.annotations.NullMarked;
