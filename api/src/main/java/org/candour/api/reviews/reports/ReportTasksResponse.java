package org.candour.api.reviews.reports;

import java.util.List;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.reviews.reports.ReportTask;

/** The reports that the caller has to sign off or change. */
public record ReportTasksResponse(List<ReportTask> tasks) implements JsonResponse {}
