package org.candour.api.files;

import java.util.List;
import org.candour.api.json.JsonResponse;

/** The files attached to a case or meeting. */
public record AttachmentListResponse(List<AttachmentResponse> files) implements JsonResponse {}
