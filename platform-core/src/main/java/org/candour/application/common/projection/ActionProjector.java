package org.candour.application.common.projection;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.actions.ActionRepository;
import org.candour.application.common.store.actions.ActionRow;
import org.candour.domain.journal.ActionEvent;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.ActionPlanEvent.ActionAgreed;
import org.candour.domain.journal.ActionPlanEvent.Recommended;
import org.candour.domain.journal.FileEvent.FileAttached;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.Rewordings;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.protections.RestrictedContent;

/** Derives a case's rows in the action projection from its assessment. */
public record ActionProjector(CaseFile caseFile, Assessment assessment) {
  public void write(Store.Tx tx, PartnershipId partnership, String caseId) {
    // An action that was withdrawn still has a row to remove.
    if (caseFile.journal().stream().anyMatch(entry -> entry.event() instanceof ActionAgreed)) {
      tx.repository(ActionRepository.class).replace(partnership, caseId, rows(caseId));
    }
  }

  public List<ActionRow> rows(String caseId) {
    if (assessment.plan().actions().isEmpty()) {
      return List.of();
    }
    Set<Long> restricted = RestrictedContent.in(caseFile.journal()).redactedSequences();
    Set<PersonId> excluded = AccessRecord.of(caseFile.journal()).excluded().keySet();
    Rewordings rewordings = Rewordings.in(caseFile.journal().known());
    return assessment.plan().actions().stream()
        .map(action -> row(caseId, action, restricted, excluded, rewordings))
        .toList();
  }

  /**
   * An open action passes to its agency while the person named is excluded from the case. A list
   * reads an action straight from its entries only if that is not so, and no protection covers any
   * of them.
   */
  private ActionRow row(
      String caseId,
      ActionStatus action,
      Set<Long> restricted,
      Set<PersonId> excluded,
      Rewordings rewordings) {
    boolean passedOn =
        action.state().isOpen() && action.person().filter(excluded::contains).isPresent();
    Optional<ReviewStatus> review = assessment.review(action.review());
    return new ActionRow(
        caseId,
        action.action(),
        review.map(found -> found.type().id()).orElse(""),
        action.agency(),
        passedOn ? Optional.empty() : action.person(),
        action.dates().binding(),
        action.state(),
        review
            .map(
                found ->
                    new ActionRow.Source(
                        found.review(), found.version(), entries(action, rewordings)))
            .filter(source -> !passedOn && Collections.disjoint(source.entries(), restricted)));
  }

  /**
   * Returns the entries about an action, its recommendation and its files, with their corrections.
   */
  private List<Long> entries(ActionStatus action, Rewordings rewordings) {
    Set<Long> sequences = new LinkedHashSet<>();
    for (JournalEntry entry : caseFile.journal()) {
      if (describes(entry.event(), action, rewordings)
          || ReviewJournalIndex.targetEntry(entry.event())
              .filter(sequences::contains)
              .isPresent()) {
        sequences.add(entry.sequence());
      }
    }
    return List.copyOf(sequences);
  }

  private static boolean describes(JournalEvent event, ActionStatus action, Rewordings rewordings) {
    if (event instanceof ActionEvent update) {
      return update.action().equals(action.action());
    }
    if (event instanceof ProposalEvent.ProposalAdopted adopted) {
      return action.recommendation().equals(Optional.of(rewordings.latest(adopted.adoptedAs())));
    }
    if (event instanceof Recommended made) {
      return action.recommendation().equals(Optional.of(rewordings.latest(made.recommendation())));
    }
    if (event instanceof ActionPlanEvent.RecommendationAnswered answered) {
      return answered.rewordedAs().isPresent()
          && action
              .recommendation()
              .equals(Optional.of(rewordings.latest(answered.recommendation())));
    }
    return event instanceof FileAttached file
        && file.of().equals(Optional.of(new ReviewStepKey(action.review(), action.action())));
  }
}
