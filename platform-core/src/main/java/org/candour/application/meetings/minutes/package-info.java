/**
 * Meeting minutes: drafted from the journal, annotated part by part, sent to the chair and
 * confirmed. Readers see only the parts about cases they can access.
 *
 * <p>Case data is never copied into minutes, so erasing it from the case removes it here too. The
 * entry that sends the minutes holds the notes and the time at which the journals are read, and the
 * confirmation holds that entry's hash.
 */
@NullMarked
package org.candour.application.meetings.minutes;

import org.jspecify.annotations.NullMarked;
