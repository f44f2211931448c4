package org.candour.application.common.disclosure;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.request.FileTexts;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.reports.ReportSignOff;
import org.candour.engine.validation.Journal;

/**
 * Runs the name check on the drafts of a report that is to be published. A name that is found only
 * at publication cannot be removed without another sign-off.
 */
public record SignOffCheck(RequestContext request, CaseRow row, List<JournalEntry> journal) {

  /** Whether a review publishes a document. A matter's files are checked when they are attached. */
  public static boolean appliesTo(ReviewType type, String document) {
    return !type.isMatter()
        && ReportSignOff.publishing(type)
            .flatMap(step -> PublicationRules.of(step).flatMap(PublicationRules::document).stream())
            .anyMatch(document::equals);
  }

  /** Returns the words of a draft that match details which the caller can read. */
  public List<String> wordsFoundIn(String text, SearchScope.Others others) {
    return new DisclosureCheck(request)
        .search(text, scope(others)).shown().stream().map(hit -> hit.in(text)).distinct().toList();
  }

  /** Returns the text of each draft that an entry signs off. */
  List<SharedPassage> signedOffBy(JournalEntry entry, FileTexts texts) {
    List<SharedPassage> drafts = new ArrayList<>();
    entry
        .event()
        .answers()
        .forEach(
            (document, value) -> {
              if (value.open() instanceof Value.Document named
                  && signsOff(entry.event(), document)) {
                Journal.of(journal)
                    .find(named.entry())
                    .flatMap(known -> known.event().attachedFile())
                    .flatMap(file -> texts.of(request, file.id()))
                    .ifPresent(
                        text ->
                            drafts.add(
                                new SharedPassage(
                                    entry.sequence(),
                                    document,
                                    0,
                                    text,
                                    scope(SearchScope.Others.PEOPLE_AND_REFERENCES))));
              }
            });
    return drafts;
  }

  private boolean signsOff(JournalEvent event, String document) {
    Optional<String> outcome = outcomeOf(event);
    Optional<ReviewStepKey> key = ReviewStepKey.from(event);
    if (outcome.isEmpty() || key.isEmpty()) {
      return false;
    }
    return request
        .load(row)
        .assessment()
        .review(key.get().review())
        .map(ReviewStatus::type)
        .filter(type -> appliesTo(type, document))
        .flatMap(type -> ReviewDocument.find(type, document))
        .stream()
        .flatMap(report -> report.signOffs().stream())
        .anyMatch(
            step ->
                step.id().equals(key.get().step())
                    && ReviewDocuments.approves(step, outcome.get()));
  }

  private static Optional<String> outcomeOf(JournalEvent event) {
    if (event instanceof DecisionEvent.DecisionMade made) {
      return Optional.of(made.option());
    }
    if (event instanceof DecisionEvent.EndorsementGiven given) {
      return Optional.of(given.outcome());
    }
    return event instanceof ProgressEvent.StepDone done
        ? Optional.of(done.answer().orElse(""))
        : Optional.empty();
  }

  private SearchScope scope(SearchScope.Others others) {
    return SearchScope.of(Map.of(row, request.data().cases().identifiersIn(row, journal)), others);
  }
}
