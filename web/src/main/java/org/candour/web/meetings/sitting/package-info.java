/** The one page on which a meeting is run: attendance, quorum, agenda and the open item. */
@NullMarked
package org.candour.web.meetings.sitting;

import org.jspecify.annotations.NullMarked;
