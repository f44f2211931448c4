package org.candour.api.meetings;

import java.util.Map;
import org.candour.api.common.json.JsonResponse;

/** The answers that the record already holds for a decision, by question id. */
public record SuggestedAnswersResponse(Map<String, String> answers) implements JsonResponse {}
