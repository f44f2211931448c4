/**
 * Pages for a meeting's minutes: reading, writing each section, sending, confirming and downloading
 * them.
 */
@NullMarked
package org.candour.web.meetings.minutes;

import org.jspecify.annotations.NullMarked;
