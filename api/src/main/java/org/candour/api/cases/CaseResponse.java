package org.candour.api.cases;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.api.common.filter.ResponseContentTag;
import org.candour.api.common.problem.ReasonResponse;
import org.candour.api.common.problem.RuleResponse;
import org.candour.api.common.view.DueResponse;
import org.candour.application.cases.CaseView;
import org.candour.domain.time.EventTime;
import org.candour.engine.access.PaperStatus;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;

/**
 * A case with its assessment.
 *
 * @param tag the ETag, to send as {@code If-Match} with a command based on this response
 * @param knownAt the instant as of which the case is shown
 * @param itself the case-level duties, independent of any review; absent if the framework defines
 *     none
 * @param obligations all outstanding obligations of the case and its reviews, soonest first
 * @param findings matters to look at again after a correction or breach
 * @param unseen steps omitted because the caller may not see them yet
 * @param withheld the reasons why answers are redacted from journal entries
 * @param papers the papers of its reviews, with who may see each
 * @param toDeclare declarations required before any content is shown; if there are any, the rest is
 *     empty
 * @param names the names of the people mentioned, by person ID
 */
public record CaseResponse(
    String reference,
    String title,
    String tag,
    Instant knownAt,
    Instant about,
    List<FactResponse> facts,
    List<ReviewResponse> reviews,
    Optional<ItselfResponse> itself,
    List<DueResponse> obligations,
    List<FindingToSee> findings,
    List<MeetingLink> meetings,
    List<UnseenStep> unseen,
    List<ReasonResponse> withheld,
    List<CasePaper> papers,
    List<DeclarationResponse> toDeclare,
    Map<String, String> names,
    Optional<ContactPauseResponse> contactPause)
    implements ResponseContentTag.Timed {

  /**
   * The case-level duties.
   *
   * @param framework the framework version they use, which is the one the case was opened under
   */
  public record ItselfResponse(int framework, List<StepResponse> steps, List<OfferResponse> next) {
    static ItselfResponse of(ReviewStatus itself) {
      return new ItselfResponse(
          itself.version(),
          itself.steps().stream().map(StepResponse::of).toList(),
          itself.offers().stream().map(OfferResponse::of).toList());
    }
  }

  /** A finding, with the sequence number of the entry it concerns. */
  public record FindingToSee(long place, ReasonResponse reason) {}

  /**
   * A step that is hidden until another step is also complete, whether or not it has been taken
   * itself.
   */
  public record UnseenStep(String review, String step, ReasonResponse reason) {}

  /**
   * A paper of a review.
   *
   * @param seenBy who may see it, as text; empty if the framework does not say
   * @param draftUntil the step until which it is a draft, as text; empty if it is not a draft
   * @param restricted why the caller may not see it; empty if they may
   */
  public record CasePaper(
      String review,
      String paper,
      String name,
      List<String> drawnFrom,
      List<String> seenBy,
      Optional<String> draftUntil,
      List<ReasonResponse> restricted,
      RuleResponse rule) {
    static CasePaper of(PaperStatus paperStatus) {
      return new CasePaper(
          paperStatus.review(),
          paperStatus.paper().id(),
          paperStatus.paper().name(),
          paperStatus.drawnFrom(),
          paperStatus.seenBy(),
          paperStatus.draftUntil(),
          paperStatus.against().stream().map(ReasonResponse::of).toList(),
          RuleResponse.of(paperStatus.paper().rule()));
    }
  }

  /** A required declaration, worded in the voice of the person making it. */
  public record DeclarationResponse(String id, String says, RuleResponse rule) {}

  /** A meeting with this case on its agenda. */
  public record MeetingLink(
      String body,
      String bodyName,
      String meeting,
      String item,
      String review,
      String step,
      EventTime startsAt) {
    static MeetingLink of(CaseView.MeetingLink link) {
      return new MeetingLink(
          link.body(),
          link.bodyName(),
          link.meeting(),
          link.item(),
          link.review(),
          link.step(),
          link.startsAt());
    }
  }

  static List<DeclarationResponse> toDeclare(CaseView view) {
    return view.toDeclare().stream()
        .map(d -> new DeclarationResponse(d.id(), d.name(), RuleResponse.of(d.rule())))
        .toList();
  }

  public static CaseResponse of(CaseView view) {
    Assessment assessment = view.assessment();
    return new CaseResponse(
        view.reference(),
        view.title(),
        view.tag(),
        assessment.knownAt(),
        assessment.about(),
        FactResponse.all(view.framework(), assessment.facts()),
        assessment.reviews().stream().map(review -> ReviewResponse.of(review, view)).toList(),
        assessment.caseDuties().map(ItselfResponse::of),
        DueResponse.all(assessment.open()),
        assessment.findings().stream()
            .map(f -> new FindingToSee(f.sequence(), ReasonResponse.of(f.reason())))
            .toList(),
        view.meetings().stream().map(MeetingLink::of).toList(),
        view.unseen().stream()
            .map(u -> new UnseenStep(u.review(), u.step().id(), ReasonResponse.of(u.why())))
            .toList(),
        view.withheld().stream().map(ReasonResponse::of).toList(),
        view.papers().stream().map(CasePaper::of).toList(),
        toDeclare(view),
        view.names(),
        ContactPauseResponse.in(view));
  }
}
