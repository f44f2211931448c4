/**
 * Packs: all the papers for a meeting or review, as one web page and one PDF with the same page
 * numbers. Each reader's copy is limited to what they may see of the case on that day.
 *
 * <p>Readers with the same permissions share one PDF, which is stored encrypted like an attachment.
 */
@NullMarked
package org.candour.application.meetings.packs;

import org.jspecify.annotations.NullMarked;
