/**
 * Pages for a body's meetings: attendance, quorum and agenda. Depends on the shared web and form
 * helpers, the case and body pages, and the application layer.
 */
@NullMarked
package org.candour.web.meetings;

import org.jspecify.annotations.NullMarked;
