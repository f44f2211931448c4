package org.candour.application.reporting.summary;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.candour.application.common.store.CaseRow;
import org.candour.engine.summary.CaseSummary;
import org.candour.engine.summary.ReviewSummary;

/**
 * The records that may hold late work, whatever their year.
 *
 * @param imported past reviews, with only the late actions that have not become ordinary ones
 * @param access works out what the reader may know of each row, which counting does not need
 */
public record UnfinishedWork(
    Map<CaseRow, CaseSummary> cases,
    List<ReviewSummary> imported,
    Supplier<Function<ReviewSummary, ReviewSummaries.Access>> access) {}
