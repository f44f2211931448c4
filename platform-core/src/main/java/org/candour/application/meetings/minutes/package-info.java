/**
 * Meeting minutes: drafted from the journal, annotated part by part, sent to the chair and
 * confirmed. Readers see only the parts about cases they can access.
 */
@NullMarked
package org.candour.application.meetings.minutes;

import org.jspecify.annotations.NullMarked;
