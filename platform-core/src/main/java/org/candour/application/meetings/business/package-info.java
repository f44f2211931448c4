/**
 * Ordinary business: agenda items that are not decisions in a case, motions and public meetings.
 */
@NullMarked
package org.candour.application.meetings.business;

import org.jspecify.annotations.NullMarked;
