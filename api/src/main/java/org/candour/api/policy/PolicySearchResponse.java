package org.candour.api.policy;

import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.config.prose.PolicySearch;

/** The sections of a policy that match a search, the best first. */
public record PolicySearchResponse(List<PolicyMatch> matches) implements JsonResponse {
  /** A matching section. */
  public record PolicyMatch(
      String section, String title, String within, Optional<String> rule, String excerpt) {}

  static PolicySearchResponse of(List<PolicySearch.Result> results) {
    return new PolicySearchResponse(
        results.stream()
            .map(
                result ->
                    new PolicyMatch(
                        result.section(),
                        result.title(),
                        result.within(),
                        result.rule(),
                        result.excerpt()))
            .toList());
  }
}
