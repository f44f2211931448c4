package org.candour.engine.assessment;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent.ActionAgreed;
import org.candour.domain.journal.ActionPlanEvent.RecommendationAnswered;
import org.candour.domain.journal.ActionPlanEvent.Recommended;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.journal.ProposalEvent.ActionProposed;
import org.candour.domain.journal.ProposalEvent.ProposalAdopted;
import org.candour.domain.journal.ProposalEvent.RecommendationProposed;
import org.candour.domain.journal.Verdict;
import org.candour.domain.rule.Reason;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** The recommendations and actions of a case that are proposed, and not yet adopted or removed. */
public final class PlanProposals {
  private static final Value SUPERSEDED_BECAUSE =
      new Value.Text("It was changed after it had been adopted.");

  private final Journal journal;
  private final UsedNumbers used;

  private final Map<String, KnownEntry> pending = new LinkedHashMap<>();
  private final Map<String, String> adopted = new HashMap<>();

  /** How many numbers a case's plan has used, including those that a reader cannot see. */
  public record UsedNumbers(long recommendations, long actions) {
    public static final UsedNumbers NONE = new UsedNumbers(0, 0);

    public static UsedNumbers in(List<JournalEntry> journal) {
      return new UsedNumbers(count(journal, Recommended.class), count(journal, ActionAgreed.class));
    }
  }

  private PlanProposals(Journal journal, UsedNumbers used) {
    this.used = used;

    this.journal = journal;
    for (KnownEntry known : journal.activeEntries(ProposalEvent.class).toList()) {
      if (known.event() instanceof ProposalAdopted adoption) {
        pending.remove(adoption.proposal());
        adopted.put(adoption.proposal(), adoption.adoptedAs());
      } else if (known.event() instanceof ProposalEvent.ProposalRemoved removal) {
        pending.remove(removal.proposal());
      } else {
        pending.put(((ProposalEvent) known.event()).proposal(), known);
      }
    }
  }

  /** Reads them from a whole journal, or from the part that one reader may see. */
  public static PlanProposals in(List<JournalEntry> journal) {
    return in(journal, UsedNumbers.NONE);
  }

  /** Reads them from one reader's part of a journal, numbered as they are for everyone. */
  public static PlanProposals in(List<JournalEntry> journal, UsedNumbers used) {
    return new PlanProposals(Journal.of(journal), used);
  }

  /** Returns the refusal for a proposal that has gone since it was read. */
  public static Reason gone() {
    return Reason.integrity("proposal", "That proposal has already been adopted or removed.")
        .withRemedy("Check the case’s Actions and learning tab.");
  }

  public boolean isEmpty() {
    return pending.isEmpty();
  }

  /** Returns them as last worded, in the order in which they were first proposed. */
  public List<ProposalEvent> all() {
    return pending.values().stream().map(known -> (ProposalEvent) known.event()).toList();
  }

  /** Returns a review's recommendations, and then its actions. */
  public List<ProposalEvent> ofReview(String review) {
    return Stream.<ProposalEvent>concat(recommendations(review).stream(), actions(review).stream())
        .toList();
  }

  public List<RecommendationProposed> recommendations(String review) {
    return ofReview(review, RecommendationProposed.class);
  }

  public List<ActionProposed> actions(String review) {
    return ofReview(review, ActionProposed.class);
  }

  private <E extends ProposalEvent> List<E> ofReview(String review, Class<E> kind) {
    return all().stream()
        .filter(proposal -> proposal.review().equals(review) && kind.isInstance(proposal))
        .map(kind::cast)
        .toList();
  }

  public Optional<ProposalEvent> find(String id) {
    return Optional.ofNullable(pending.get(id)).map(known -> (ProposalEvent) known.event());
  }

  /** Finds a proposal as it was last worded, even if it has been adopted or removed. */
  public Optional<ProposalEvent> lastWording(String id) {
    return journal
        .active(ProposalEvent.class)
        .filter(event -> event instanceof ActionProposed || event instanceof RecommendationProposed)
        .filter(event -> event.proposal().equals(id))
        .reduce((earlier, later) -> later);
  }

  /** Whether this is the id of a proposal, or of what one was adopted as. */
  public boolean wasProposed(String id) {
    return pending.containsKey(id) || adopted.containsValue(id);
  }

  /** Whether any recommendation is proposed, or was adopted from a proposal. */
  public boolean anyRecommendationProposed() {
    return all().stream().anyMatch(RecommendationProposed.class::isInstance)
        || journal.active(Recommended.class).anyMatch(made -> wasProposed(made.recommendation()));
  }

  /** Returns the recommendation that an agreed action addresses, if it is still only proposed. */
  public Optional<ProposalEvent> addressedBy(String action) {
    return journal
        .active(ActionAgreed.class)
        .filter(agreed -> agreed.action().equals(action))
        .findFirst()
        .flatMap(ActionAgreed::recommendation)
        .flatMap(this::find);
  }

  /** Returns the proposed actions that address an adopted recommendation. */
  public List<ProposalEvent> actionsFor(String recommendation) {
    return all().stream()
        .filter(
            proposal ->
                proposal instanceof ActionProposed action
                    && action
                        .recommendation()
                        .map(this::currentId)
                        .equals(Optional.of(recommendation)))
        .toList();
  }

  /** Returns the id that a proposal was adopted under. Any other id is returned as it is. */
  public String adoptedId(String id) {
    return adopted.getOrDefault(id, id);
  }

  /** Returns the id that a recommendation has now, after its adoption and any rewording. */
  public String currentId(String id) {
    return Rewordings.in(journal.known()).latest(adoptedId(id));
  }

  /** Returns the day on which one of them was last changed. */
  public LocalDate dayOf(ProposalEvent proposal) {
    return Optional.ofNullable(pending.get(proposal.proposal())).orElseThrow().happened().day();
  }

  /** Whether a proposal was last changed before this entry. */
  public boolean isOlderThan(ProposalEvent proposal, long sequence) {
    KnownEntry known = pending.get(proposal.proposal());
    return known != null && known.sequence() < sequence;
  }

  /** Returns those that no step is left to adopt, which the business unit must deal with. */
  public List<ProposalEvent> stranded(ReviewStatus review) {
    AdoptingSteps steps = new AdoptingSteps(review);
    return ofReview(review.review()).stream()
        .filter(proposal -> steps.of(proposal).isEmpty())
        .toList();
  }

  /** Returns those that a step will adopt. */
  public List<ProposalEvent> adoptedAt(ReviewStatus review, String step) {
    AdoptingSteps steps = new AdoptingSteps(review);
    return ofReview(review.review()).stream()
        .filter(
            proposal -> steps.of(proposal).filter(at -> at.step().id().equals(step)).isPresent())
        .toList();
  }

  /** Returns the number of the next new proposal. Removed ones keep their numbers. */
  public long nextNumber() {
    return journal.stream()
            .map(JournalEntry::event)
            .filter(ProposalEvent.class::isInstance)
            .map(event -> ((ProposalEvent) event).proposal())
            .distinct()
            .count()
        + 1;
  }

  /** Returns the id that a proposal will have if all are adopted as they stand. */
  public String draftId(ProposalEvent proposal) {
    return idsOf(all()).getOrDefault(proposal.proposal(), proposal.proposal());
  }

  /** Returns a proposal's name, such as "Proposed action 2". */
  public String nameOf(ProposalEvent proposal) {
    return "Proposed " + draftId(proposal).replace('-', ' ');
  }

  /** Returns a plan as it will be if all are adopted. It must not be counted or sent to owners. */
  public ActionPlan draft(ActionPlan agreed) {
    if (isEmpty()) {
      return agreed;
    }
    JournalEntry last = journal.get(journal.size() - 1);
    List<KnownEntry> entries = new ArrayList<>(journal.known());
    for (JournalEvent event : adoption(proposal -> true, Optional.empty())) {
      JournalEntry entry =
          new JournalEntry(
              last.subject(), last.sequence(), last.metadata(), event, Verdict.plain());
      entries.add(new KnownEntry(entry, event, last.metadata().happened(), false, false));
    }
    return ActionPlan.of(entries);
  }

  /** Returns the events that adopt some of them, with the recommendations first. */
  public List<JournalEvent> adoption(Predicate<ProposalEvent> chosen, Optional<String> step) {
    List<ProposalEvent> proposals = all().stream().filter(chosen).toList();
    Map<String, String> ids = idsOf(proposals);
    List<JournalEvent> recommendations = new ArrayList<>();
    List<JournalEvent> actions = new ArrayList<>();
    for (ProposalEvent proposal : proposals) {
      String id = ids.getOrDefault(proposal.proposal(), "");
      ProposalAdopted adoption = new ProposalAdopted(proposal.proposal(), proposal.review(), id);
      if (proposal instanceof RecommendationProposed made) {
        recommendations.add(new Recommended(id, made.review(), step, answersOf(made)));
        recommendations.add(adoption);
        made.supersedes().ifPresent(earlier -> recommendations.add(superseded(earlier, id)));
      } else if (proposal instanceof ActionProposed action) {
        actions.add(
            new ActionAgreed(
                id,
                action.review(),
                step,
                action.recommendation().map(named -> ids.getOrDefault(named, currentId(named))),
                action.agency(),
                action.person(),
                action.dueOn(),
                answersOf(action)));
        actions.add(adoption);
      }
    }
    return Stream.concat(recommendations.stream(), actions.stream()).toList();
  }

  private static JournalEvent superseded(String earlier, String by) {
    return new RecommendationAnswered(
        earlier,
        RecommendationAnswered.Response.SUPERSEDED,
        Optional.of(by),
        Map.of(
            RecommendationAnswered.REASON,
            SUPERSEDED_BECAUSE,
            RecommendationAnswered.REWORDED,
            new Value.YesNo(true)));
  }

  private static Map<String, Value> answersOf(ProposalEvent proposal) {
    Map<String, Value> answers = new HashMap<>(proposal.answers());
    answers.replaceAll((key, value) -> value.open());
    answers.values().removeIf(Value.Erased.class::isInstance);
    return answers;
  }

  /** Returns what is proposed, which may have been erased. */
  public static Value textOf(ProposalEvent proposal) {
    String key = proposal instanceof ActionProposed ? ActionAgreed.TEXT : Recommended.TEXT;
    return proposal.answers().getOrDefault(key, new Value.NotKnown()).open();
  }

  private Map<String, String> idsOf(List<ProposalEvent> proposals) {
    long recommendations = Math.max(used.recommendations(), count(journal, Recommended.class));
    long actions = Math.max(used.actions(), count(journal, ActionAgreed.class));
    Map<String, String> ids = new HashMap<>();
    for (ProposalEvent proposal : proposals) {
      ids.put(
          proposal.proposal(),
          proposal instanceof ActionProposed
              ? "action-" + ++actions
              : "recommendation-" + ++recommendations);
    }
    return ids;
  }

  private static long count(List<JournalEntry> journal, Class<? extends JournalEvent> kind) {
    return journal.stream().filter(entry -> kind.isInstance(entry.event())).count();
  }
}
