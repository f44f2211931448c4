/**
 * Reviews a draft against its base version: the questions for its author, and the summary of
 * changes for its approver.
 */
@NullMarked
package org.candour.config.review;

import org.jspecify.annotations.NullMarked;
