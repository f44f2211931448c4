/**
 * Parsers for a body's section of a framework: seats, chair, quorum, voting, agenda and meetings.
 */
@NullMarked
package org.candour.config.body;

import org.jspecify.annotations.NullMarked;
