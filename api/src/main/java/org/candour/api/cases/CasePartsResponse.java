package org.candour.api.cases;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.api.common.filter.ResponseContentTag;
import org.candour.api.common.json.InvalidRequestException;
import org.candour.api.common.json.WireCodes;
import org.candour.api.common.problem.ReasonResponse;
import org.candour.api.common.view.DueResponse;
import org.candour.domain.time.EventTime;
import org.jspecify.annotations.Nullable;

/**
 * The requested parts of a case, each as in {@link CaseResponse}. The reasons for hidden content
 * are always included, so that a redacted list is not mistaken for an empty one.
 */
public record CasePartsResponse(
    String reference,
    String title,
    String tag,
    Instant knownAt,
    Instant about,
    Optional<List<FactResponse>> facts,
    Optional<List<OfReview>> reviews,
    Optional<OfItself> itself,
    Optional<List<DueResponse>> obligations,
    Optional<List<CaseResponse.FindingToSee>> findings,
    Optional<List<CaseResponse.MeetingLink>> meetings,
    List<CaseResponse.UnseenStep> unseen,
    List<ReasonResponse> withheld,
    Optional<List<CaseResponse.CasePaper>> papers,
    List<CaseResponse.DeclarationResponse> toDeclare,
    Optional<Map<String, String>> names)
    implements ResponseContentTag.Timed {

  /** The parts that a client can request. */
  public enum Part {
    FACTS,
    REVIEWS,
    TESTS,
    STEPS,
    NEXT,
    OBLIGATIONS,
    FINDINGS,
    MEETINGS,
    PAPERS,
    NAMES
  }

  /** A review with only the requested lists. */
  public record OfReview(
      String review,
      ReviewResponse.TypeResponse type,
      String name,
      int framework,
      EventTime opened,
      String agency,
      List<String> warnings,
      Optional<List<ReviewResponse.TestResponse>> tests,
      Optional<List<StepResponse>> steps,
      Optional<List<OfferResponse>> next,
      Optional<ReviewResponse.ClosedResponse> closed,
      List<ReasonResponse> prohibits,
      List<DelayResponse> delays,
      Optional<String> delayReason,
      Optional<ProgressResponse> progress) {}

  /** The case-level duties with only the requested lists. */
  public record OfItself(
      int framework, Optional<List<StepResponse>> steps, Optional<List<OfferResponse>> next) {}

  /** The parts selected by the {@code only} query parameter. */
  record Selection(Set<Part> parts) {
    private static final Map<String, Part> KNOWN = WireCodes.all(Part.class);

    static Selection of(@Nullable String given) {
      List<String> codes = given == null ? List.of() : Arrays.asList(given.split(",", -1));
      if (codes.isEmpty() || !KNOWN.keySet().containsAll(codes)) {
        throw InvalidRequestException.of(
            "only",
            "“only” must be a comma-separated list of: %s."
                .formatted(String.join(", ", KNOWN.keySet())));
      }
      return new Selection(codes.stream().map(KNOWN::get).collect(Collectors.toSet()));
    }

    CasePartsResponse from(CaseResponse whole) {
      return new CasePartsResponse(
          whole.reference(),
          whole.title(),
          whole.tag(),
          whole.knownAt(),
          whole.about(),
          ifSelected(whole.facts(), Part.FACTS),
          ifSelected(
              whole.reviews().stream().map(this::from).toList(),
              Part.REVIEWS,
              Part.TESTS,
              Part.STEPS,
              Part.NEXT),
          whole.itself().flatMap(itself -> ifSelected(from(itself), Part.STEPS, Part.NEXT)),
          ifSelected(whole.obligations(), Part.OBLIGATIONS),
          ifSelected(whole.findings(), Part.FINDINGS),
          ifSelected(whole.meetings(), Part.MEETINGS),
          whole.unseen(),
          whole.withheld(),
          ifSelected(whole.papers(), Part.PAPERS),
          whole.toDeclare(),
          ifSelected(whole.names(), Part.NAMES));
    }

    private OfReview from(ReviewResponse whole) {
      return new OfReview(
          whole.review(),
          whole.type(),
          whole.name(),
          whole.framework(),
          whole.opened(),
          whole.agency(),
          whole.warnings(),
          ifSelected(whole.tests(), Part.TESTS),
          ifSelected(whole.steps(), Part.STEPS),
          ifSelected(whole.next(), Part.NEXT),
          whole.closed(),
          whole.prohibits(),
          whole.delays(),
          whole.delayReason(),
          whole.progress());
    }

    private OfItself from(CaseResponse.ItselfResponse whole) {
      return new OfItself(
          whole.framework(),
          ifSelected(whole.steps(), Part.STEPS),
          ifSelected(whole.next(), Part.NEXT));
    }

    private <T> Optional<T> ifSelected(T value, Part... by) {
      return Arrays.stream(by).anyMatch(parts::contains) ? Optional.of(value) : Optional.empty();
    }
  }
}
