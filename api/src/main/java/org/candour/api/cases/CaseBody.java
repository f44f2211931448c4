package org.candour.api.cases;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.api.edge.AnswerTag;
import org.candour.api.problem.ReasonBody;
import org.candour.api.problem.RuleBody;
import org.candour.api.view.DueBody;
import org.candour.casework.cases.CaseView;
import org.candour.engine.access.PaperStanding;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.ReviewStanding;
import org.candour.time.When;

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
public record CaseBody(
    String reference,
    String title,
    String tag,
    Instant knownAt,
    Instant about,
    List<FactBody> facts,
    List<ReviewBody> reviews,
    Optional<ItselfBody> itself,
    List<DueBody> obligations,
    List<FindingToSee> findings,
    List<MeetingLink> meetings,
    List<UnseenStep> unseen,
    List<ReasonBody> withheld,
    List<CasePaper> papers,
    List<DeclarationBody> toDeclare,
    Map<String, String> names)
    implements AnswerTag.Timed {

  /**
   * The case-level duties.
   *
   * @param framework the framework version they use, which is the one the case was opened under
   */
  public record ItselfBody(int framework, List<StepBody> steps, List<OfferBody> next) {
    static ItselfBody of(ReviewStanding itself) {
      return new ItselfBody(
          itself.version(),
          itself.steps().stream().map(StepBody::of).toList(),
          itself.offers().stream().map(OfferBody::of).toList());
    }
  }

  /** A finding, with the sequence number of the entry it concerns. */
  public record FindingToSee(long place, ReasonBody reason) {}

  /**
   * A step that is hidden until another step is also complete, whether or not it has been taken
   * itself.
   */
  public record UnseenStep(String review, String step, ReasonBody reason) {}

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
      List<ReasonBody> restricted,
      RuleBody rule) {
    static CasePaper of(PaperStanding its) {
      return new CasePaper(
          its.review(),
          its.paper().id(),
          its.paper().name(),
          its.drawnFrom(),
          its.seenBy(),
          its.draftUntil(),
          its.against().stream().map(ReasonBody::of).toList(),
          RuleBody.of(its.paper().rule()));
    }
  }

  /** A required declaration, worded in the voice of the person making it. */
  public record DeclarationBody(String id, String says, RuleBody rule) {}

  /** A meeting with this case on its agenda. */
  public record MeetingLink(
      String body,
      String bodyName,
      String meeting,
      String item,
      String review,
      String step,
      When startsAt) {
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

  static List<DeclarationBody> toDeclare(CaseView view) {
    return view.toDeclare().stream()
        .map(d -> new DeclarationBody(d.id(), d.name(), RuleBody.of(d.rule())))
        .toList();
  }

  public static CaseBody of(CaseView view) {
    Assessment now = view.assessment();
    return new CaseBody(
        view.reference(),
        view.title(),
        view.tag(),
        now.knownAt(),
        now.about(),
        FactBody.all(view.framework(), now.facts()),
        now.reviews().stream().map(ReviewBody::of).toList(),
        now.itself().map(ItselfBody::of),
        DueBody.all(now.open()),
        now.findings().stream()
            .map(f -> new FindingToSee(f.place(), ReasonBody.of(f.reason())))
            .toList(),
        view.meetings().stream().map(MeetingLink::of).toList(),
        view.unseen().stream()
            .map(u -> new UnseenStep(u.review(), u.step().id(), ReasonBody.of(u.why())))
            .toList(),
        view.withheld().stream().map(ReasonBody::of).toList(),
        view.papers().stream().map(CasePaper::of).toList(),
        toDeclare(view),
        view.names());
  }
}
