package org.candour.api.meetings;

import org.candour.api.json.JsonResponse;
import java.util.Map;

/** The answers that the record already holds for a decision, by question id. */
public record SuggestedAnswersResponse(Map<String, String> answers) implements JsonResponse {}
