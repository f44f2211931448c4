package org.candour.api.cases.files;

import java.util.List;
import org.candour.api.common.json.JsonResponse;

/** The files attached to a case or meeting. */
public record AttachmentListResponse(List<AttachmentResponse> files) implements JsonResponse {}
