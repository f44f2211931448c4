package org.candour.api.meetings.business;

import static org.candour.api.common.json.JsonResponse.nonEmpty;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.api.meetings.QuorumResponse;
import org.candour.application.meetings.business.BusinessView;
import org.candour.application.meetings.business.ItemContent;
import org.candour.domain.body.AgendaItem;
import org.candour.domain.journal.BusinessEvent.ItemClosed;
import org.candour.domain.journal.BusinessEvent.ItemOutcome;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.engine.meetings.AgendaOrder;
import org.candour.engine.meetings.BusinessItem;

/**
 * The ordinary business of a meeting. {@code hidden} counts the items that the caller cannot see.
 */
public record BusinessResponse(
    String body,
    String meeting,
    String tag,
    boolean meetsInPublic,
    List<ItemResponse> items,
    int hidden,
    List<QuestionResponse> questions,
    Optional<String> stream,
    Optional<Instant> published)
    implements JsonResponse {

  /** An item, with the quorum and the voters for its kind of business. */
  public record ItemResponse(
      String item,
      Optional<String> number,
      String title,
      Optional<String> summary,
      Optional<String> business,
      boolean inPublic,
      Optional<String> exemption,
      Optional<String> standing,
      Optional<AgendaItem.Shows> shows,
      Optional<String> reference,
      Optional<String> referredBy,
      Optional<EventTime> carriedFrom,
      QuorumResponse quorum,
      String votingRule,
      List<VoterResponse> voters,
      List<String> interests,
      List<MotionResponse> motions,
      Optional<OutcomeResponse> outcome,
      List<ActionResponse> actions,
      List<ItemContent> content) {}

  /** A voter. The ballot is absent in the list of those who may vote. */
  public record VoterResponse(String person, String seat, Optional<Ballot> ballot) {}

  public record MotionResponse(
      long place,
      String wording,
      boolean carried,
      boolean effective,
      String says,
      List<VoterResponse> votes,
      List<String> caveats) {}

  public record OutcomeResponse(
      long place, ItemOutcome outcome, Optional<String> to, Optional<String> note) {}

  public record ActionResponse(
      String reference, String action, String what, String owner, LocalDate by) {}

  public record QuestionResponse(
      long place, EventTime received, String asker, String question, Optional<String> response) {}

  static BusinessResponse of(BusinessView view) {
    return new BusinessResponse(
        view.meeting().body(),
        view.meeting().meeting(),
        view.tag(),
        view.meetsInPublic(),
        view.items().stream().map(item -> item(item, view.order())).toList(),
        view.hidden(),
        view.questions().stream()
            .map(
                question ->
                    new QuestionResponse(
                        question.sequence(),
                        question.received(),
                        question.asker(),
                        question.text(),
                        nonEmpty(question.response())))
            .toList(),
        view.stream(),
        view.published());
  }

  private static ItemResponse item(BusinessView.Item shown, AgendaOrder order) {
    BusinessItem item = shown.item();
    return new ItemResponse(
        item.id(),
        order.numberOf(item.id()),
        item.details().title(),
        nonEmpty(item.details().summary()),
        item.details().business(),
        item.details().inPublic(),
        nonEmpty(item.details().exemption()),
        item.standing().map(AgendaItem::id),
        item.standing().flatMap(AgendaItem::shows),
        shown.about().map(BusinessView.CaseLink::reference),
        item.referredBy(),
        item.carriedFrom(),
        QuorumResponse.of(shown.sitting().quorum().verdict()),
        shown.sitting().rules().voting().displayText(),
        shown.sitting().voters().stream()
            .map(
                voter ->
                    new VoterResponse(
                        voter.person().value(), voter.seat().orElseThrow(), Optional.empty()))
            .toList(),
        item.interests().stream().map(PersonId::value).sorted().toList(),
        shown.motions().stream().map(BusinessResponse::motion).toList(),
        shown
            .outcome()
            .map(
                outcome ->
                    new OutcomeResponse(
                        outcome.sequence(),
                        outcome.outcome(),
                        item.closed().flatMap(ItemClosed::to),
                        nonEmpty(outcome.note()))),
        shown.actions().stream()
            .map(
                action ->
                    new ActionResponse(
                        action.reference(),
                        action.action(),
                        action.description(),
                        action.owner(),
                        action.by()))
            .toList(),
        shown.content());
  }

  private static MotionResponse motion(BusinessView.Motion motion) {
    return new MotionResponse(
        motion.sequence(),
        motion.wording(),
        motion.carried(),
        motion.effective(),
        motion.count(),
        motion.votes().stream()
            .map(
                vote ->
                    new VoterResponse(
                        vote.person().value(), vote.seat(), Optional.of(vote.ballot())))
            .toList(),
        motion.caveats());
  }
}
