/** Pages for the ordinary business of a meeting: its items, motions, actions and public part. */
@NullMarked
package org.candour.web.meetings.business;

import org.jspecify.annotations.NullMarked;
