package org.candour.api.policy;

import java.util.List;
import org.candour.api.common.json.JsonResponse;
import org.candour.config.prose.PolicySearch;

/** The sections of a policy that match a search, the best first. */
public record PolicySearchResponse(List<PolicySearch.Result> matches) implements JsonResponse {}
