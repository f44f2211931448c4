/**
 * Reminders about deadlines and actions, escalation when work is overdue, and notices sent by
 * email.
 */
@NullMarked
package org.candour.application.work.reminders;

import org.jspecify.annotations.NullMarked;
