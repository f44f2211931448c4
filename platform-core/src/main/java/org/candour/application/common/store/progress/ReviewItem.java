package org.candour.application.common.store.progress;

import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.ReviewProgressRow;

/**
 * A projected review with its case.
 *
 * @param current whether it was projected from the case as it is now
 */
public record ReviewItem(CaseRow inCase, ReviewProgressRow row, boolean current) {}
