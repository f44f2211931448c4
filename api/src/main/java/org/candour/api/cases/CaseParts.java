package org.candour.api.cases;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.api.edge.AnswerTag;
import org.candour.api.json.BadInput;
import org.candour.api.json.Codes;
import org.candour.api.problem.ReasonBody;
import org.candour.api.view.DueBody;
import org.candour.time.When;
import org.jspecify.annotations.Nullable;

/**
 * The requested parts of a case, each as in {@link CaseBody}. The reasons for hidden content are
 * always included, so that a redacted list is not mistaken for an empty one.
 */
public record CaseParts(
    String reference,
    String title,
    String tag,
    Instant knownAt,
    Instant about,
    Optional<List<FactBody>> facts,
    Optional<List<OfReview>> reviews,
    Optional<OfItself> itself,
    Optional<List<DueBody>> obligations,
    Optional<List<CaseBody.FindingToSee>> findings,
    Optional<List<CaseBody.MeetingLink>> meetings,
    List<CaseBody.UnseenStep> unseen,
    List<ReasonBody> withheld,
    Optional<List<CaseBody.CasePaper>> papers,
    List<CaseBody.DeclarationBody> toDeclare,
    Optional<Map<String, String>> names)
    implements AnswerTag.Timed {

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
      ReviewBody.TypeBody type,
      int framework,
      When opened,
      String agency,
      Optional<List<ReviewBody.TestBody>> tests,
      Optional<List<StepBody>> steps,
      Optional<List<OfferBody>> next,
      Optional<ReviewBody.ClosedBody> closed,
      List<ReasonBody> prohibits) {}

  /** The case-level duties with only the requested lists. */
  public record OfItself(
      int framework, Optional<List<StepBody>> steps, Optional<List<OfferBody>> next) {}

  /** The parts selected by the {@code only} query parameter. */
  record Only(Set<Part> parts) {
    private static final Map<String, Part> KNOWN = Codes.all(Part.class);

    static Only of(@Nullable String given) {
      List<String> codes = given == null ? List.of() : Arrays.asList(given.split(",", -1));
      if (codes.isEmpty() || !KNOWN.keySet().containsAll(codes)) {
        throw BadInput.of(
            "only",
            "“only” takes one or more of these, with commas between them: %s."
                .formatted(String.join(", ", KNOWN.keySet())));
      }
      return new Only(codes.stream().map(KNOWN::get).collect(Collectors.toSet()));
    }

    CaseParts from(CaseBody whole) {
      return new CaseParts(
          whole.reference(),
          whole.title(),
          whole.tag(),
          whole.knownAt(),
          whole.about(),
          asked(whole.facts(), Part.FACTS),
          asked(
              whole.reviews().stream().map(this::from).toList(),
              Part.REVIEWS,
              Part.TESTS,
              Part.STEPS,
              Part.NEXT),
          whole.itself().flatMap(itself -> asked(from(itself), Part.STEPS, Part.NEXT)),
          asked(whole.obligations(), Part.OBLIGATIONS),
          asked(whole.findings(), Part.FINDINGS),
          asked(whole.meetings(), Part.MEETINGS),
          whole.unseen(),
          whole.withheld(),
          asked(whole.papers(), Part.PAPERS),
          whole.toDeclare(),
          asked(whole.names(), Part.NAMES));
    }

    private OfReview from(ReviewBody whole) {
      return new OfReview(
          whole.review(),
          whole.type(),
          whole.framework(),
          whole.opened(),
          whole.agency(),
          asked(whole.tests(), Part.TESTS),
          asked(whole.steps(), Part.STEPS),
          asked(whole.next(), Part.NEXT),
          whole.closed(),
          whole.prohibits());
    }

    private OfItself from(CaseBody.ItselfBody whole) {
      return new OfItself(
          whole.framework(), asked(whole.steps(), Part.STEPS), asked(whole.next(), Part.NEXT));
    }

    private <T> Optional<T> asked(T value, Part... by) {
      return Arrays.stream(by).anyMatch(parts::contains) ? Optional.of(value) : Optional.empty();
    }
  }
}
